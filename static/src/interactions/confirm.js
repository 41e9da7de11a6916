export function watchConfirmations() {}
