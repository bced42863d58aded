package consensus

import (
	"context"

	"cosmossdk.io/core/store"
	wasmd "github.com/CosmWasm/wasmd/app"
	"github.com/cosmos/cosmos-sdk/runtime"
	"github.com/cosmos/cosmos-sdk/x/authz"
	authzkeeper "github.com/cosmos/cosmos-sdk/x/authz/keeper"
	authzmodule "github.com/cosmos/cosmos-sdk/x/authz/module"
)

// maxExpiries is the number of pairs of granter and grantee whose expired grants a block deletes.
const maxExpiries = 50

// expireGradually keeps grants that were made over days from costing one block all their work. x/authz refuses an
// expired grant whether or not it has been deleted.
func expireGradually(app *wasmd.WasmApp) {
	stores := shortStores{runtime.NewKVStoreService(app.GetKey(authzkeeper.StoreKey))}
	app.ModuleManager.Modules[authz.ModuleName] = gradualAuthz{
		app.ModuleManager.Modules[authz.ModuleName].(authzmodule.AppModule),
		authzkeeper.NewKeeper(stores, app.AppCodec(), app.MsgServiceRouter(), app.AccountKeeper),
	}
}

type gradualAuthz struct {
	authzmodule.AppModule
	pruner authzkeeper.Keeper // takes no limit, so its store ends each iteration early
}

func (a gradualAuthz) BeginBlock(ctx context.Context) error {
	return a.pruner.DequeueAndDeleteExpiredGrants(ctx)
}

type shortStores struct{ store.KVStoreService }

func (s shortStores) OpenKVStore(ctx context.Context) store.KVStore {
	return shortStore{s.KVStoreService.OpenKVStore(ctx)}
}

type shortStore struct{ store.KVStore }

func (s shortStore) Iterator(start, end []byte) (store.Iterator, error) {
	all, err := s.KVStore.Iterator(start, end)
	return &shortIterator{all, maxExpiries}, err
}

type shortIterator struct {
	store.Iterator
	left int
}

func (i *shortIterator) Valid() bool {
	return i.left > 0 && i.Iterator.Valid()
}

func (i *shortIterator) Next() {
	i.left--
	i.Iterator.Next()
}
