// Each page loads this module. Add your own scripts here.

import "./table.js";
import "./selection.js";
import "./focus.js";
import "./changes.js";
