package dedalus

import (
	"encoding/json"
	"math"
	"reflect"
	"strings"
	"testing"
)

func TestValuesHaveTheirShortestForm(t *testing.T) {
	type tagged struct {
		Renamed int   `json:"n"`
		Omitted int   `json:",omitempty"`
		Absent  *bool `json:"a"`
	}
	for _, c := range []struct {
		value any
		want  string
	}{
		{"<&>\u2028é", "\"<&>\u2028é\""},
		{json.RawMessage("[ \"\\u003c\",\n9223372036854775807 ]"), `["<",9223372036854775807]`},
		{[]string(nil), `[]`},
		{[]byte(nil), `""`},
		{(*[]string)(nil), `null`},
		{[]byte("a"), `"YQ=="`},
		{int64(math.MinInt64), `-9223372036854775808`},
		{float64(1<<53 - 1), `9007199254740991`},
		{tagged{Renamed: 1}, `{"n":1,"a":null}`},
	} {
		line, err := encodeLine("put", map[string]any{"v": c.value})
		if want := `{"request":"put","fields":{"v":` + c.want + `}`; string(line) != want || err != nil {
			t.Errorf("got %s, %v, want %s", line, err, want)
		}
	}
}

func TestAValueThatWouldChangeIsRefused(t *testing.T) {
	type amount float64
	cycle := map[string]any{}
	cycle["v"] = cycle
	for i, value := range []any{
		"M\xfcller",
		[]string{"\xed\xa0\x80"},
		map[string]int{"\xff": 1},
		struct{ Key string }{"\xff"},
		json.RawMessage("\"\xff\""),
		json.RawMessage(`"\ud800"`),
		float64(1 << 62),
		[]any{-float64(1 << 53)},
		float32(1 << 30),
		new(amount(1 << 62)),
		math.NaN(),
		cycle,
	} {
		if _, err := encodeLine("put", map[string]any{"v": value}); err == nil || !strings.Contains(err.Error(), "put") {
			t.Errorf("value %d: %v", i, err)
		}
	}
}

func TestValuesKeepLargeIntegers(t *testing.T) {
	reply := Reply{Fields: json.RawMessage(`{"n":9007199254740993,"r":[{"m":-1,"s":"a","o":null}]}`)}
	want := map[string]any{"n": int64(1<<53 + 1), "r": []any{map[string]any{"m": int64(-1), "s": "a", "o": nil}}}
	if values, err := reply.Values(); err != nil || !reflect.DeepEqual(values, want) {
		t.Error(values, err)
	}
	if values, err := (Reply{}).Values(); err != nil || len(values) != 0 {
		t.Error(values, err)
	}
}
