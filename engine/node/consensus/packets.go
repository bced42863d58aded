package consensus

import (
	"encoding/json"
	"strings"

	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
)

// A transfer's packet has limits instead of a weight, because others pay for its work: relayers, and whoever sends its
// denom later.
const (
	maxPacketBytes = 50_000 // room for ibc-go's longest memo, of 32 KiB
	maxMemoWeight  = 200_000
	maxAmountBytes = 78 // the digits of 256 bits
	maxDenomBytes  = 512
	maxDenomParts  = 24 // each hop has two
)

// readTransfer decodes a packet, and checks its limits. ibc-go's own decoder would first parse the amount and every hop.
func readTransfer(encoded []byte, encoding string) (data transfertypes.FungibleTokenPacketData, err error) {
	if len(encoded) > maxPacketBytes {
		return data, sdkerrors.ErrTxTooLarge.Wrapf("the transfer has %d bytes, but the max is %d", len(encoded), maxPacketBytes)
	}
	// The transfer module refuses what cannot be decoded, with its own error.
	switch encoding {
	case transfertypes.EncodingProtobuf:
		_ = data.Unmarshal(encoded)
	case transfertypes.EncodingABI:
		if decoded, err := transfertypes.DecodeABIFungibleTokenPacketData(encoded); err == nil {
			data = *decoded
		}
	default:
		_ = json.Unmarshal(encoded, &data)
	}
	if parts := 1 + strings.Count(data.Denom, "/"); len(data.Denom) > maxDenomBytes || parts > maxDenomParts {
		return data, sdkerrors.ErrInvalidCoins.Wrapf("the denom has %d bytes in %d parts, but the max is %d in %d",
			len(data.Denom), parts, maxDenomBytes, maxDenomParts)
	}
	if len(data.Amount) > maxAmountBytes {
		return data, sdkerrors.ErrInvalidCoins.Wrapf("the amount has %d digits, but the max is %d", len(data.Amount), maxAmountBytes)
	}
	return data, checkMemo(data.Memo)
}

func checkMemo(memo string) error {
	if weight := jsonWeight([]byte(memo)); weight > maxMemoWeight && json.Valid([]byte(memo)) {
		return sdkerrors.ErrMemoTooLarge.Wrapf("the JSON in the transfer's memo weighs %d, but the max is %d", weight, maxMemoWeight)
	}
	return nil
}
