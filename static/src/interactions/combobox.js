export function watchComboboxes() {}
