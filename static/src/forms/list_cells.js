// Compares what a list shows by row and by cell, if the server merges it by the ids of its rows.

/** @typedef {{name: string, cells: Map<string, string>}} Row name begins those of its controls */

/**
 * @typedef {object} Dispute a cell that the user and another person have changed to different values
 * @property {string} row as in Row
 * @property {string} name of the cell in the form
 * @property {string} savedName of the cell in the newest rendering
 */

/** Returns the name of the id in the rows of a list that is merged by ids, or undefined. @param {string} token of the list */
export const idNameOf = (token) => /\*(.+)~/.exec(token)?.[1];

/**
 * Returns the disputes of a list whose untouched cells have followed the newest rendering.
 * @param {string} list its name
 * @param {string} idName
 * @param {{original: string, own: string, saved: string}} values as valuesOf returns them: when the list got its token, now,
 *   and in the newest rendering
 * @returns {Dispute[] | undefined} undefined if the other person has changed something that the form does not show, or a row
 *   that the token lacks. Only the server can decide about those.
 */
export function findDisputes(list, idName, { original, own, saved }) {
	const [before, now, stored] = [original, own, saved].map((values) => rowsOf(list, idName, values));
	const disputes = [];
	for (const [id, savedRow] of stored) {
		const [oldRow, ownRow] = [before.get(id), now.get(id)];
		for (const cell of new Set([oldRow, ownRow, savedRow].flatMap((row) => [...(row?.cells.keys() ?? [])]))) {
			const [old, entry, text] = [oldRow, ownRow, savedRow].map((row) => row && (row.cells.get(cell) ?? ""));
			if (text === old || text === entry) continue;
			if (!oldRow || !ownRow || entry === old) return undefined;
			disputes.push({ row: ownRow.name, name: `${ownRow.name}.${cell}`, savedName: `${savedRow.name}.${cell}` });
		}
	}
	return disputes;
}

/** @param {string} list @param {string} idName @param {string} values @returns {Map<string | undefined, Row>} by id */
function rowsOf(list, idName, values) {
	/** @type {Map<string, Row>} */
	const rows = new Map();
	for (const [control, text] of JSON.parse(values)) {
		const name = rowOf(list, control);
		const { cells } = rows.get(name) ?? { cells: new Map() };
		const cell = control.slice(name.length + 1);
		rows.set(name, { name, cells: cells.set(cell, (cells.get(cell) ?? "") + JSON.stringify(text)) });
	}
	return new Map([...rows.values()].map((row) => [row.cells.get(idName), row]));
}

/** Returns the name of the row that a control belongs to. @param {string} list @param {string} control its name */
export const rowOf = (list, control) => `${list}.${control.slice(list.length).split(".")[1]}`;
