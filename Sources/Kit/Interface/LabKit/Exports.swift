// Lab code needs Wire's encoder and decoder, because Raft's commands are bytes.
@_exported import Wire
