#if Lab2Raft
    import Lab2RaftGrading

    extension RaftCluster {
        /// The former spelling of `expectBytes(_:within:to:)`.
        @available(*, deprecated, renamed: "expectBytes(_:within:to:)")
        public func expectBytes(_ count: Int, atMost bound: Int, to purpose: String) throws {
            try expectBytes(count, within: min(0, bound)...bound, to: purpose)
        }

        /// Takes the waits in seconds.
        @available(*, deprecated, message: "pass the waits as durations")
        @_disfavoredOverload
        public func expectDifferent(_ waits: [Double], of server: Int) throws {
            try expectDifferent(waits.map { Duration.seconds($0) }, of: server)
        }
    }
#endif

#if Lab4ShardMaster
    import Lab4ShardMasterGrading

    extension Configurations {
        /// The former spelling of `areChecked`.
        @available(*, deprecated, renamed: "areChecked")
        package var areWatched: Bool {
            get { areChecked }
            set { areChecked = newValue }
        }
    }
#endif

#if Lab4ShardKV
    import Lab4ShardKVGrading

    extension ShardCluster {
        /// The former spelling of `expectTotalSize(within:question:)`.
        @available(*, deprecated, renamed: "expectTotalSize(within:question:)")
        public func expectTotalSize(atMost bound: Int) throws { try expectTotalSize(within: min(0, bound)...bound) }
    }
#endif
