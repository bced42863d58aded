// Runs the shop server without installing it. mars-sdk installs it as the command mars-shop.

import "../../sdk/shop/server.mjs";
