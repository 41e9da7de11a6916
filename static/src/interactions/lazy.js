export function watchLazyScopes() {}
