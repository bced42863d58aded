package consensus

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

// jsonWeight counts the keys and values of a text that starts like an object or an array.
func jsonWeight(text []byte) (weight uint64) {
	if text = bytes.TrimLeft(text, " \t\r\n"); len(text) == 0 || text[0] != '{' && text[0] != '[' {
		return 0
	}
	for i, quoted := 0, false; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++
		case quoted:
		case c == '{' || c == '[':
			weight += jsonGroupWeight
		case c == ':' || c == ',':
			weight += jsonValueWeight
		case (c == 'e' || c == 'E') && '0' <= text[i-1] && text[i-1] <= '9':
			weight += exponentWeight
		}
	}
	return weight
}

// escapedBytes counts the bytes that a text gains in a packet's JSON, with its quotes. It does not ask encoding/json,
// whose output depends on the version of Go.
func escapedBytes(text string) uint64 {
	added := len(`""`)
	for len(text) > 0 {
		c, size := utf8.DecodeRuneInString(text)
		switch isInvalid := c == utf8.RuneError && size == 1; {
		case strings.ContainsRune("\"\\\b\f\n\r\t", c):
			added += len(`\`)
		case c < ' ' || strings.ContainsRune("<>&\u2028\u2029", c) || isInvalid:
			added += len(`\u0000`) - size
		}
		text = text[size:]
	}
	return uint64(added)
}
