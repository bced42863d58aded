// The released path of the shop server's benchmark.

import "../../sdk/shop/benchmark.mjs";
