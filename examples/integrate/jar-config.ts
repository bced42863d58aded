// Prints the jar's instantiate message.

import { mars } from "./connect.js";

const names = ["usdm", "treasury", "oracle"] as const;
console.log(JSON.stringify(Object.fromEntries(names.map((name) => [name, mars.network.address(name)]))));
