// Compares what a list shows by row and by cell, if the server merges it by the ids of its rows.

/**
 * @typedef {Map<string, string>} Cells the text of each cell that has one, by keyOf its row's id and its name. The id is a
 *   cell too.
 */

/**
 * @typedef {object} Rows a list as a form or a rendering shows it
 * @property {Cells} cells
 * @property {Map<string, string>} names of the rows, by their ids
 */

/**
 * @typedef {object} Dispute a cell that the user and another person have changed to different values
 * @property {string} row the name of its row in the form
 * @property {string} name of the cell in the form
 * @property {string} savedName of the cell in the newest rendering
 */

/** Returns the name of the id in the rows of a list that is merged by ids, or undefined. @param {string} token of the list */
export const idNameOf = (token) => /\*(.+)~/.exec(token)?.[1];

/** Returns the name of the row that a control belongs to. @param {string} list @param {string} control its name */
export const rowOf = (list, control) => `${list}.${control.slice(list.length).split(".")[1]}`;

/** @param {string} id @param {string} cell */
const keyOf = (id, cell) => JSON.stringify([id, cell]);

/** The values on which the user has begun to change the cells of a list. */
export class Origin {
	#list;
	#idName;
	/** @type {Cells | string} the result of valuesOf, until the cells are needed */
	#source;

	/** @param {string} list its name @param {string} token @param {Cells | string} source */
	constructor(list, token, source) {
		this.#list = list;
		this.#idName = String(idNameOf(token));
		this.#source = source;
	}

	get #cells() {
		if (typeof this.#source === "string") this.#source = this.#read(this.#source).cells;
		return this.#source;
	}

	/**
	 * Returns the disputes of a list whose untouched cells have followed the newest rendering. A cell that shows the value of
	 * that rendering begins with it from now on.
	 * @param {string} own what the list shows, as valuesOf returns it
	 * @param {string} saved the same for the rendering
	 * @param {(name: string) => boolean} isEntered reports whether a cell has an entry
	 * @returns {Dispute[] | undefined} undefined if the other person has changed something that the form does not show, or a
	 *   row that is not known here. Only the server can decide about those.
	 */
	findDisputes(own, saved, isEntered) {
		const [before, now, stored] = [this.#cells, this.#read(own), this.#read(saved)];
		const known = new Set([...stored.names.keys()].filter((id) => before.has(keyOf(id, this.#idName))));
		const disputes = [];
		const undecided = new Set();
		for (const key of new Set([...before.keys(), ...now.cells.keys(), ...stored.cells.keys()])) {
			const [id, cell] = JSON.parse(key);
			const [old, entry, text] = [before, now.cells, stored.cells].map((cells) => cells.get(key) ?? "");
			const [row, savedRow] = [now, stored].map(({ names }) => names.get(id));
			if (!savedRow || text === old) continue;
			const name = `${row}.${cell}`;
			if (row && text === entry) before.set(key, text);
			else if (row && known.has(id) && (entry !== old || isEntered(name)))
				disputes.push({ row, name, savedName: `${savedRow}.${cell}` });
			else undecided.add(id);
		}
		for (const id of undecided) if (!known.has(id)) before.delete(keyOf(id, this.#idName)); // it can be the user's own new row
		return undecided.size ? undefined : disputes;
	}

	/**
	 * Returns what a draft needs to find the disputes of some cells: their values and the ids.
	 * @param {string} own as in findDisputes
	 * @param {(name: string) => boolean} isKept
	 */
	select(own, isKept) {
		const { names } = this.#read(own);
		return [...this.#cells].filter(([key]) => {
			const [id, cell] = JSON.parse(key);
			return cell === this.#idName || isKept(`${names.get(id)}.${cell}`);
		});
	}

	/** @param {string} values the result of valuesOf @returns {Rows} */
	#read(values) {
		/** @type {[string, string][]} */
		const texts = JSON.parse(values);
		const byName = new Map(texts);
		/** @type {Rows} */
		const rows = { cells: new Map(), names: new Map() };
		for (const [name, text] of texts) {
			const row = rowOf(this.#list, name);
			const id = byName.get(`${row}.${this.#idName}`) ?? "";
			const key = keyOf(id, name.slice(row.length + 1));
			rows.names.set(id, row);
			rows.cells.set(key, (rows.cells.get(key) ?? "") + JSON.stringify(text));
		}
		return rows;
	}
}
