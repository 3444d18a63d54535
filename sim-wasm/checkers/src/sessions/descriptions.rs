//! The descriptions of this family's checks, for their documentation.

pub(super) const READ_COMMITTED: &str = "**Read committed**: transactions only read committed values, and a transaction never reads an older value after a newer \
     one.\n\n\
     Precisely, there is one order of all transactions that keeps the order of each session and puts each transaction after \
     those that it reads from. After a transaction has read anything from another transaction that writes a key, it reads that \
     key from the other transaction or from a later one. For single reads and writes, the check only finds cycles of sessions \
     and reads.\n\n\
     Source: Biswas and Enea, On the complexity of checking transactional consistency, OOPSLA 2019, section 2. The algorithm is \
     that of Møldrup and Pavlogiannis, AWDIT, PLDI 2025, and takes n to the power of 1.5 steps.";

pub(super) const READ_ATOMIC: &str = "**Read atomic**: a transaction sees all writes of another transaction, or none of them.\n\n\
     Precisely, there is one order of all transactions that keeps the order of each session and puts each transaction after \
     those that it reads from. If a transaction reads a key, it reads the value of the last transaction that wrote the key and \
     is one of these: an earlier one of its session, or one from which it reads anything. It may also read a value that is later \
     in the order.\n\n\
     Source: Biswas and Enea, On the complexity of checking transactional consistency, OOPSLA 2019, section 2 (after Cerone, \
     Bernardi and Gotsman, CONCUR 2015). The algorithm is that of Møldrup and Pavlogiannis, AWDIT, PLDI 2025, and takes n to the \
     power of 1.5 steps.";

pub(super) const CAUSAL: &str = "**Causal consistency**: a read never misses a write that happened before it. One transaction happened before another if it is \
     earlier in the same session, if the other one read from it, or through a chain of such steps.\n\n\
     Precisely, there is one order of all transactions that keeps what happened before what. A transaction reads each key from \
     the last transaction that wrote it and happened before, or from one that is later in the order.\n\n\
     All sessions share this order, so the check judges causal convergence (CCv), not causal memory. It implies read atomic, read \
     committed and the four session guarantees. It doesn't imply `pram`. The anomalies have the names that Bouajjani and others \
     use.\n\n\
     Source: Biswas and Enea, On the complexity of checking transactional consistency, OOPSLA 2019, section 2; Bouajjani, Enea, \
     Guerraoui and Hamza, On verifying causal consistency, POPL 2017; Ahamad and others, Causal memory, 1995. The algorithm is \
     that of Møldrup and Pavlogiannis, AWDIT, PLDI 2025, and takes n times the number of sessions.";

pub(super) const PRAM: &str = "**PRAM** or FIFO consistency: every session sees the writes of each other session in the order in which they were made.\n\n\
     Precisely, for each session there is an order of its own transactions and of all writes. It keeps the order of each session, \
     and each read of that session returns the last write of the key before it. Different sessions may have different orders.\n\n\
     PRAM implies `read_your_writes`, `monotonic_reads` and `monotonic_writes`.\n\n\
     Source: Lipton and Sandberg, PRAM: a scalable shared memory, Princeton CS-TR-180-88, 1988. The verdict is exact, because all \
     values differ (Wei and others, TPDS 2016).";

pub(super) const READ_YOUR_WRITES: &str = "**Read your writes**: after a session has written a key, it reads that value or a newer one. It reads neither the initial value \
     nor an earlier write of its own, nor a value that it had read before and then replaced.\n\n\
     The verdict is unknown if no session reads a key that it has written.\n\n\
     Source: Terry and others, Session guarantees for weakly consistent replicated data, PDIS 1994, section 3.1. The check uses \
     only what the sessions read.";

pub(super) const MONOTONIC_READS: &str = "**Monotonic reads**: after a session has read a value, it never reads an older one.\n\n\
     Precisely, for each session there is an order of all writes that keeps the order of the writes of each session. After the \
     session has read from a transaction that writes a key, it reads that key from the same transaction or from a later one.\n\n\
     The verdict is unknown if no session reads a key of which it has seen a write.\n\n\
     Source: Terry and others, Session guarantees for weakly consistent replicated data, PDIS 1994, section 3.2. The check uses \
     only what the sessions read, and a transaction is one write.";

pub(super) const MONOTONIC_WRITES: &str = "**Monotonic writes**: all sessions see the writes of a session in the order in which it made them.\n\n\
     Precisely, for each session there is an order of all writes that keeps the order of the writes of each session. After the \
     session has read from a transaction, it knows all earlier writes of that transaction's session. It reads their keys from \
     these writes or from later ones. It also never goes back to an earlier write of a key by the same session.\n\n\
     The verdict is unknown if no read could have violated this.\n\n\
     Source: Terry and others, Session guarantees for weakly consistent replicated data, PDIS 1994, section 3.4. The check uses \
     only what the sessions read, and a transaction is one write.";

pub(super) const WRITES_FOLLOW_READS: &str = "**Writes follow reads**: a session that sees a write also sees everything that its writer had read before.\n\n\
     Precisely, for each session there is an order of all transactions that keeps the order of each session and puts each \
     transaction after those that it reads from. After the session has read from a transaction, it knows all writes that the \
     transaction's session had read by then, those that their sessions had read, and so on. It reads their keys from these \
     writes or from later ones. It also never goes back from a write to a write of another session that happened before it.\n\n\
     The verdict is unknown if no read could have violated this.\n\n\
     Source: Terry and others, Session guarantees for weakly consistent replicated data, PDIS 1994, section 3.3. The check uses \
     only what the sessions read, and a transaction is one write.";
