package consensus

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyUnpairedSurrogatesAreRefused(t *testing.T) {
	for text, unpaired := range map[string]string{
		`\ud83d`:             `\ud83d`,
		`\uDE00`:             `\uDE00`,
		`\ud800a`:            `\ud800`,
		`a\udfff`:            `\udfff`,
		`\ude00\ud83d`:       `\ude00`,
		`\ud83d\n\ude00`:     `\ud83d`,
		`\ud83d\u0041`:       `\ud83d`,
		`\ud83d\ufffd`:       `\ud83d`,
		`\ud83c\ud83d\ude00`: `\ud83c`,
		`\ud83d\ude00\ude01`: `\ude01`,
		`\ud83d\\ude00`:      `\ud83d`,
		`\\ud83d\ude00`:      `\ude00`,
		`\\\ud83d`:           `\ud83d`,
		`\"\ud83d`:           `\ud83d`,
	} {
		for _, message := range inStrings(text) {
			require.ErrorContains(t, checkPlainJSON(message), "a contract message has the unpaired surrogate "+unpaired, "%s", message)
		}
	}
	require.ErrorContains(t, checkPlainJSON([]byte(`["\ud83d","\ude00"]`)), `unpaired surrogate \ud83d`)

	for _, text := range []string{
		`\ud83d\ude00`, `\uD83D\uDE00\ud83d\ude00`, `\ud800\udc00`, `\udbff\udfff`, `\ud7ff\ue000`, `\u0000`,
		`\\ud83d`, `\\\\ud83d`, `\\\ud83d\ude00`, `\u005cud83d`, `\\u`, `\\`, `\ufffd`, "\ufffd", "😀",
	} {
		for _, message := range inStrings(text) {
			require.NoError(t, checkPlainJSON(message), "%s", message)
		}
	}
}

// inStrings returns messages that have a text as their only string, as a key, and as a value.
func inStrings(text string) [][]byte {
	quoted := `"` + text + `"`
	return [][]byte{[]byte(quoted), []byte(`{` + quoted + `:0}`), []byte(`{"a":[{"b":` + quoted + `}]}`)}
}
