export function watchBoxes() {}
