// An entry of the journal says that the rows of one table with one key have changed. It has none of their content.

/** The batch of an entry that is in none yet. It sorts after all batches. */
export const UNSEALED = Number.MAX_SAFE_INTEGER;

/** As the table of an entry, this says that any row may have changed. Only a whole copy then has everything. */
export const ANY_TABLE = "*";
