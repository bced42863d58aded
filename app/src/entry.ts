// Constants may hold texts, so the app runs only once their catalog has arrived.

import "@fontsource-variable/instrument-sans/wght.css";
import "./ui/look/look.css";
import "./head-start";

import { loadCatalog } from "./i18n/catalog";

void loadCatalog().then(() => import("./main"));
