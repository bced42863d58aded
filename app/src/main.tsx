import "@fontsource-variable/instrument-sans/wght.css";
import "./ui/look/look.css";

import { StrictMode } from "react";
import { createRoot } from "react-dom/client";

import type { NetworkFile } from "./chain/network";
import { PAGES } from "./navigation";
import { openApp } from "./open-app";
import { AppContext } from "./ui/hooks";
import { ListedAssets } from "./ui/listed-assets";
import { Shell } from "./ui/shell";

const root = document.getElementById("app");
if (root === null) throw new Error("index.html has no element #app");
// Payment links lead to the first page, so that they are short and valid for every page that knows them.
if (location.hash.startsWith("#pay=")) history.replaceState(null, "", `/pay${location.hash}`);
void PAGES.find((entry) => entry.path === location.pathname)?.load();
const response = await fetch("/network.json");
if (!response.ok) {
  root.textContent = await response.text();
  throw new Error("The network file cannot be read.");
}
// Links lead to the top of a page. When going back, the browser itself restores the position.
addEventListener("pushState", () => scrollTo(0, 0));
const app = openApp((await response.json()) as NetworkFile);
app.link.restore();

createRoot(root).render(
  <StrictMode>
    <AppContext value={app}>
      <ListedAssets>
        <Shell pages={PAGES.filter((entry) => entry.needs === undefined || app.network.has(entry.needs))} />
      </ListedAssets>
    </AppContext>
  </StrictMode>,
);
