export function watchUnsaved() {}
