// The released path of the shop server, which mars-sdk installs as the command mars-shop.

import "../../sdk/shop/server.mjs";
