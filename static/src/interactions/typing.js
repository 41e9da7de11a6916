export function watchTyping() {}
