package main

import (
	"context"
	"runtime"
	"slices"
	"time"

	gogogrpc "github.com/cosmos/gogoproto/grpc"
	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
)

// restFactor is how much longer a lane rests than it has held up a block. So it takes at most a tenth of the node's time.
const restFactor = 9

// readers keeps the requests of gRPC and REST out while a block is written. A read at that moment could leave an
// outdated value in the caches of the SDK or of IAVL, which later blocks use. Requests over RPC need none of this,
// because CometBFT makes one call at a time.
//
// Simulations have a lane of their own, so that queries do not queue behind a flood of them.
type readers struct{ simulations, queries *lane }

func newReaders() readers {
	return readers{newLane(), newLane()}
}

// exclude waits for the running requests, and holds back all others until its result is called.
func (r readers) exclude() (readmit func()) {
	r.simulations.close()
	r.queries.close()
	return func() {
		r.queries.open()
		r.simulations.open()
	}
}

// laneOf returns nil for the methods that read no state. They call CometBFT, which may itself be waiting in exclude.
func (r readers) laneOf(service, method string) *lane {
	switch {
	case service != "cosmos.tx.v1beta1.Service" && service != "cosmos.base.tendermint.v1beta1.Service":
		return r.queries
	case method == "Simulate" || method == "ABCIQuery": // which can simulate too
		return r.simulations
	}
	return nil
}

// lane runs few requests at a time, so that a block never waits for more than those.
type lane struct {
	width  int64
	queue  *semaphore.Weighted // requests wait here first, so that a block does not queue behind them
	state  *semaphore.Weighted // a request takes one part, and a block all
	resume time.Time           // when requests may start again
}

func newLane() *lane {
	width := int64(max(1, runtime.GOMAXPROCS(0)/2))
	return &lane{width: width, queue: semaphore.NewWeighted(width), state: semaphore.NewWeighted(width)}
}

func (l *lane) close() {
	if l.state.TryAcquire(l.width) {
		return
	}
	start := time.Now()
	_ = l.state.Acquire(context.Background(), l.width) // fails only if the context ends
	if resume := time.Now().Add(restFactor * time.Since(start)); resume.After(l.resume) {
		l.resume = resume
	}
}

func (l *lane) open() {
	l.state.Release(l.width)
}

// enter waits for a request's turn. It returns false if the client gives up first.
func (l *lane) enter(ctx context.Context) bool {
	if l.queue.Acquire(ctx, 1) != nil {
		return false
	}
	for l.state.Acquire(ctx, 1) == nil {
		rest := time.Until(l.resume)
		if rest <= 0 {
			return true
		}
		l.state.Release(1)
		time.Sleep(rest)
	}
	l.queue.Release(1)
	return false
}

func (l *lane) leave() {
	l.state.Release(1)
	l.queue.Release(1)
}

// guard lets a method enter the lane after its first step, which is to decode the request. No gas bounds that step.
func (l *lane) guard(method grpc.MethodHandler) grpc.MethodHandler {
	return func(service any, ctx context.Context, decode func(any) error, next grpc.UnaryServerInterceptor) (any, error) {
		var hasEntered bool
		defer func() {
			if hasEntered {
				l.leave()
			}
		}()
		return method(service, ctx, func(request any) error {
			if err := decode(request); err != nil {
				return err
			}
			hasEntered = l.enter(ctx)
			return status.FromContextError(ctx.Err()).Err()
		}, next)
	}
}

// serverWithLanes sends each request through its lane. REST forwards to this server, or to RPC if gRPC is off.
type serverWithLanes struct {
	gogogrpc.Server
	readers readers
}

func (s serverWithLanes) RegisterService(service *grpc.ServiceDesc, implementation any) {
	guarded := *service
	guarded.Methods = slices.Clone(service.Methods)
	for i, method := range service.Methods {
		if lane := s.readers.laneOf(service.ServiceName, method.MethodName); lane != nil {
			guarded.Methods[i].Handler = lane.guard(method.Handler)
		}
	}
	s.Server.RegisterService(&guarded, implementation)
}
