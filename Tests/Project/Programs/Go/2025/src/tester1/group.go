package tester

import (
	"net"
	"strconv"
)

type Tgid int

const GRP0 = 0

type IService interface{}

func ServerName(group Tgid, index int) string {
	return "server-" + strconv.Itoa(int(group)) + "-" + strconv.Itoa(index)
}

// The tests must replace this type, although they keep the names above.
type Clnt struct{ connection net.Conn }

func (*Clnt) Call(server, method string, args, reply any) bool { return false }
