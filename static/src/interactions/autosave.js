export function watchAutosaves() {}
