package consensus

import (
	"encoding/json"
	"math/rand"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheStructureOfJSONHasWeight(t *testing.T) {
	require.EqualValues(t, jsonGroupWeight+3*jsonValueWeight, jsonWeight([]byte(` {"1e1,\"[":true,"\\":1.5}`)))
	require.EqualValues(t, jsonGroupWeight+jsonValueWeight+exponentWeight, jsonWeight([]byte(`["\\",1E1]`)))
	require.Zero(t, jsonWeight([]byte(`invoice 1e1, [2]`)))
	require.NoError(t, checkMemo("[refund] "+strings.Repeat("1e", 100)))
}

// If a later Go fails this test, ibc-go's packets have changed too. Keep the weights, and add a plan.
func TestEscapesAreThoseOfAPacket(t *testing.T) {
	random, texts := rand.New(rand.NewSource(1)), []string{"", "é\u2028\u2029\ufffd😀"}
	for range 1_000 {
		text := make([]byte, 20)
		random.Read(text)
		texts = append(texts, string(text))
	}
	for _, text := range texts {
		escaped, err := json.Marshal(text)
		require.NoError(t, err)
		require.EqualValues(t, len(escaped)-len(text), escapedBytes(text), "%q", text)
	}
}
