package dedalus

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"math"
	"reflect"
)

// A Reply is the answer of the protocol.
type Reply struct {
	// Name is empty if the request declares no reply.
	Name string `json:"reply"`
	// Status is 200, the status that the reply declares, or 202 without a reply.
	Status int             `json:"status"`
	Fields json.RawMessage `json:"fields"`
}

// Decode unmarshals the fields. Give integers the type int64, because float64 rounds them, and
// bytes the type []byte.
func (r Reply) Decode(fields any) error { return json.Unmarshal(r.Fields, fields) }

// Values returns the fields with every integer as an int64. Bytes are strings in base64.
func (r Reply) Values() (map[string]any, error) {
	values := map[string]any{}
	if len(r.Fields) == 0 {
		return values, nil
	}
	return values, jsonv2.Unmarshal(r.Fields, &values, exactIntegers)
}

var exactIntegers = jsonv2.WithUnmarshalers(jsonv2.UnmarshalFromFunc(func(in *jsontext.Decoder, value *any) error {
	if in.PeekKind() != '0' {
		return errors.ErrUnsupported
	}
	var number int64
	err := jsonv2.UnmarshalDecode(in, &number)
	*value = number
	return err
}))

// encoding reads struct tags as encoding/json does, but changes no value and writes the shortest text.
var encoding = jsonv2.JoinOptions(
	json.DefaultOptionsV1(),
	jsontext.AllowInvalidUTF8(false),
	jsontext.EscapeForHTML(false),
	jsontext.EscapeForJS(false),
	jsontext.PreserveRawStrings(false),
	jsonv2.Deterministic(false),
	jsonv2.FormatNilSliceAsNull(false),
	jsonv2.WithMarshalers(jsonv2.MarshalToFunc(refuseInexact)),
)

// refuseInexact refuses a float whose shortest decimal form can be another integer than its value.
func refuseInexact(_ *jsontext.Encoder, pointer any) error {
	if value := reflect.Indirect(reflect.ValueOf(pointer)); value.CanFloat() {
		limit := float64(1 << 53)
		if value.Kind() == reflect.Float32 {
			limit = 1 << 24
		}
		if math.Abs(value.Float()) >= limit {
			return fmt.Errorf("the float %v is not exact; pass an int64", value.Float())
		}
	}
	return errors.ErrUnsupported
}

// encodeLine returns a line of a batch without its closing brace.
func encodeLine(request string, fields any) ([]byte, error) {
	line, err := jsonv2.Marshal(&struct {
		Request string `json:"request"`
		Fields  any    `json:"fields"`
	}{request, fields}, encoding)
	if err != nil {
		return nil, fmt.Errorf("dedalus: cannot encode the fields of %q: %w", request, err)
	}
	return bytes.TrimSuffix(line, []byte("}")), nil
}
