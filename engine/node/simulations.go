package main

import (
	"context"
	"slices"
	"time"

	"github.com/cosmos/cosmos-sdk/client/grpc/cmtservice"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	gogogrpc "github.com/cosmos/gogoproto/grpc"
	"golang.org/x/sync/semaphore"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// A simulation reads the live stores. While a block is written, it could leave an outdated value in their caches, which
// later blocks use. So simulations over gRPC and REST go through a lane that the node closes for each write. Those over
// RPC need none, because CometBFT makes one call at a time.

// restFactor is how much longer the lane rests than it has held up a block. So it takes at most a fifth of the node's time.
const restFactor = 4

// lane runs few requests at a time, one for every two cores, so that a block never waits for more than those.
type lane struct {
	width  int64
	queue  *semaphore.Weighted // requests wait here first, so that a block does not queue behind them
	state  *semaphore.Weighted // a request takes one part, and a block all
	resume time.Time           // when requests may start again
}

func newLane(width int64) *lane {
	return &lane{width: width, queue: semaphore.NewWeighted(width), state: semaphore.NewWeighted(width)}
}

// close waits for the running requests, and holds back all others until open.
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

// needsLane must be false for requests that call CometBFT, which may itself be waiting for the lane to close.
func needsLane(request any) bool {
	switch request.(type) {
	case *txtypes.SimulateRequest, *cmtservice.ABCIQueryRequest: // the second can simulate, or read a store directly
		return true
	}
	return false
}

// serverWithLane guards all methods of the gRPC server. REST forwards to that server, or to RPC if gRPC is off.
type serverWithLane struct {
	gogogrpc.Server
	lane     *lane
	maxBytes int // of a request in the lane
}

func (s serverWithLane) RegisterService(service *grpc.ServiceDesc, implementation any) {
	guarded := *service
	guarded.Methods = slices.Clone(service.Methods)
	for i, method := range service.Methods {
		guarded.Methods[i].Handler = s.guard(method.Handler)
	}
	s.Server.RegisterService(&guarded, implementation)
}

// guard lets a method enter the lane after its first step, which is to decode the request. No gas bounds that step.
func (s serverWithLane) guard(method grpc.MethodHandler) grpc.MethodHandler {
	return func(service any, ctx context.Context, decode func(any) error, next grpc.UnaryServerInterceptor) (any, error) {
		var hasEntered bool
		defer func() {
			if hasEntered {
				s.lane.leave()
			}
		}()
		return method(service, ctx, func(request any) error {
			if err := decodeRequest(decode, request); err != nil || !needsLane(request) {
				return err
			}
			// Nor does gas bound the SDK's work on the request's bytes, such as formatting them for its log.
			if size := request.(interface{ Size() int }).Size(); size > s.maxBytes {
				return status.Errorf(codes.InvalidArgument, "the request has %d bytes, but the max is %d", size, s.maxBytes)
			}
			hasEntered = s.lane.enter(ctx)
			return status.FromContextError(ctx.Err()).Err()
		}, next)
	}
}
