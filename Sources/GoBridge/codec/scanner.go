package codec

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
)

// A Scanner reads JSON from the tests or from Encode, so it relies on the text being valid and compact. It is several
// times quicker than encoding/json. Each of its methods for a value reads exactly one.
type Scanner struct {
	text []byte
	at   int
}

// NewScanner returns a scanner at the beginning of a text.
func NewScanner(text []byte) Scanner { return Scanner{text: text} }

func (s *Scanner) peek() byte { return s.text[s.at] }

// More moves on to the next item of a list or an object. At the end of that, it moves past it and returns false.
func (s *Scanner) More() bool {
	if c := s.peek(); c != ']' && c != '}' {
		if s.at++; c == ',' || s.peek() != ']' && s.peek() != '}' {
			return true
		}
	}
	s.at++
	return false
}

// Key reads the name of an object's field.
func (s *Scanner) Key() []byte {
	key := s.Text()
	s.at++
	return key
}

// Raw returns the text of any value.
func (s *Scanner) Raw() []byte {
	start := s.at
	for depth := 0; ; {
		switch s.peek() {
		case '"':
			s.skipString()
			continue
		case '[', '{':
			depth++
		case ']', '}':
			if depth == 0 {
				return s.text[start:s.at]
			}
			if depth--; depth == 0 {
				s.at++
				return s.text[start:s.at]
			}
		case ',':
			if depth == 0 {
				return s.text[start:s.at]
			}
		}
		s.at++
	}
}

func (s *Scanner) skipString() {
	for {
		s.at += 1 + bytes.IndexByte(s.text[s.at+1:], '"')
		backslashes := 0
		for s.text[s.at-1-backslashes] == '\\' {
			backslashes++
		}
		if backslashes%2 == 0 {
			s.at++
			return
		}
	}
}

// Text returns nil for a value that is no string. The result may be part of the scanner's text.
func (s *Scanner) Text() []byte {
	start := s.at
	if s.peek() != '"' {
		s.Raw()
		return nil
	}
	s.skipString()
	quoted := s.text[start:s.at]
	if bytes.IndexByte(quoted, '\\') < 0 {
		return quoted[1 : len(quoted)-1]
	}
	var text string
	_ = json.Unmarshal(quoted, &text)
	return []byte(text)
}

// Bytes reads a string in base64. It returns nil for a value that is no string.
func (s *Scanner) Bytes() []byte {
	text := s.Text()
	if text == nil {
		return nil
	}
	decoded := make([]byte, base64.StdEncoding.DecodedLen(len(text)))
	count, _ := base64.StdEncoding.Decode(decoded, text)
	return decoded[:count:count]
}

// Integer returns 0 for a value that is no number.
func (s *Scanner) Integer() (number int64) {
	sign := int64(1)
	if c := s.peek(); c == '-' {
		sign = -1
		s.at++
	} else if c-'0' > 9 {
		s.Raw()
		return 0
	}
	for ; s.peek()-'0' <= 9; s.at++ {
		number = 10*number + int64(s.peek()-'0')
	}
	return sign * number
}

// Flag returns false for any value but true.
func (s *Scanner) Flag() bool { return s.Raw()[0] == 't' }

// find moves from the beginning of an object to the value of a field.
func (s *Scanner) find(name string) bool {
	for s.More() {
		if string(s.Key()) == name {
			return true
		}
		s.Raw()
	}
	return false
}

// count returns the number of items in the list that comes next, and does not move.
func (s Scanner) count() (count int) {
	for ; s.More(); count++ {
		s.Raw()
	}
	return count
}
