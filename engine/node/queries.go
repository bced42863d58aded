package main

import (
	"sync"

	"cosmossdk.io/store/cachemulti"
	"cosmossdk.io/store/rootmulti"
	storetypes "cosmossdk.io/store/types"
	dbm "github.com/cosmos/cosmos-db"
)

// queryStores makes each lookup of a query wait for a running commit. A query sees a past version of the state, but shares
// IAVL's cache of the latest values, and could put back a value that the commit has just deleted.
//
// The lock is for one lookup at a time, because gas does not bound how long a whole query takes.
type queryStores struct {
	*rootmulti.Store
	committing *sync.RWMutex
}

func (q queryStores) CacheMultiStoreWithVersion(version int64) (storetypes.CacheMultiStore, error) {
	q.committing.RLock()
	defer q.committing.RUnlock()
	state, err := q.Store.CacheMultiStoreWithVersion(version)
	if err != nil {
		return nil, err
	}
	stores := map[storetypes.StoreKey]storetypes.CacheWrapper{}
	for _, key := range q.StoreKeysByName() {
		stores[key] = queryStore{state.GetKVStore(key), q.committing}
	}
	return cachemulti.NewStore(dbm.NewMemDB(), stores, q.StoreKeysByName(), nil, nil), nil
}

// queryStore guards only Get. The SDK's branch answers Has with it, and iterators do not use that cache.
type queryStore struct {
	storetypes.KVStore
	committing *sync.RWMutex
}

func (s queryStore) Get(key []byte) []byte {
	s.committing.RLock()
	defer s.committing.RUnlock()
	return s.KVStore.Get(key)
}
