// The path at which the manual of 0.23.0 starts the shop server. Run sdk/shop/server.mjs instead.

import "../../sdk/shop/server.mjs";
