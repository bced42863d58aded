// Constants may hold texts, so the app runs only once their catalog has arrived.

import "@fontsource-variable/instrument-sans/wght.css";
import "./ui/look/look.css";
import "./head-start";

import { loadCatalog } from "./i18n/catalog";

// The build makes later imports call this: see tools/catalogs.ts.
Object.assign(globalThis, { loadCatalog });

// An invoice's scripts are on their way already, so its texts must be too.
void loadCatalog(location.hash.startsWith("#pay=") ? 2 : 1).then(() => import("./main"));
