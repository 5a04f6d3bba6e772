package node

import "reflect"

// A Config is an assignment of shards to groups, as the protocol spells it.
type Config struct {
	Number int              `json:"number"`
	Shards []int            `json:"shards"`
	Groups map[int][]string `json:"groups"`
}

// ConfigOf reads one of MIT's configurations, which have the fields Num, Shards and Groups in all years. A nil pointer
// reads as a configuration without shards.
func ConfigOf(v reflect.Value) *Config {
	c := &Config{Shards: []int{}, Groups: map[int][]string{}}
	if v = reflect.Indirect(v); !v.IsValid() {
		return c
	}
	c.Number = int(v.FieldByName("Num").Int())
	for shards, index := v.FieldByName("Shards"), 0; index < shards.Len(); index++ {
		c.Shards = append(c.Shards, int(shards.Index(index).Int()))
	}
	for row := v.FieldByName("Groups").MapRange(); row.Next(); {
		names := make([]string, row.Value().Len())
		for index := range names {
			names[index] = row.Value().Index(index).String()
		}
		c.Groups[int(row.Key().Int())] = names
	}
	return c
}

// as returns a pointer to the same configuration in the solution's type.
func (c Config) as(pointer reflect.Type) reflect.Value {
	result := reflect.New(pointer.Elem())
	shards, groups := result.Elem().FieldByName("Shards"), result.Elem().FieldByName("Groups")
	result.Elem().FieldByName("Num").SetInt(int64(c.Number))
	for index := 0; index < shards.Len() && index < len(c.Shards); index++ {
		shards.Index(index).SetInt(int64(c.Shards[index]))
	}
	groups.Set(reflect.MakeMap(groups.Type()))
	for group, names := range c.Groups {
		groups.SetMapIndex(reflect.ValueOf(group).Convert(groups.Type().Key()), reflect.ValueOf(names))
	}
	return result
}
