// The grading modules under one name, for hidden tests. The manifest defines the name of each lab that is built. A new
// lab adds an entry.
#if Lab1Warmup
    @_exported import Lab1WarmupGrading
#endif
#if Lab2Raft
    @_exported import Lab2RaftGrading
#endif
#if Lab3KVRaft
    @_exported import Lab3KVRaftGrading
#endif
#if Lab4ShardKV
    @_exported import Lab4ShardKVGrading
#endif
#if Lab4ShardMaster
    @_exported import Lab4ShardMasterGrading
#endif
#if Lab5MultiMaster
    @_exported import Lab5MultiMasterGrading
#endif
#if Lab5PaxosKV
    @_exported import Lab5PaxosKVGrading
#endif
#if Lab6Reads
    @_exported import Lab6ReadsGrading
#endif
#if Lab7Membership
    @_exported import Lab7MembershipGrading
#endif
#if Lab8Curp
    @_exported import Lab8CurpGrading
#endif
#if Lab9Transactions
    @_exported import Lab9TransactionsGrading
#endif
#if MIT1MapReduce
    @_exported import MIT1MapReduceGrading
#endif
#if MIT2KVServer
    @_exported import MIT2KVServerGrading
#endif
#if MIT3Raft
    @_exported import MIT3RaftGrading
#endif
#if MIT4KVRaft
    @_exported import MIT4KVRaftGrading
#endif
#if MIT5ShardKV
    @_exported import MIT5ShardKVGrading
#endif
