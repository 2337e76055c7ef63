- name: raft-ack-before-quorum
  breaks: the leader commits what it alone has
  by: [api/store/tells-only-what-a-majority-has]
  properties: [properties/raft/safety]
  seed: 39
  in: reference/raft/node_replication.cc
  function: Node::QuorumIndex
  insert: return log_.last();
- name: raft-ack-earlier-write
  breaks: an append is acknowledged when an earlier one is durable
  properties: [properties/raft/never-acknowledges-an-overwritten-write]
  in: reference/raft/node.cc
  replace: appends_.back().after
  with: appends_.front().after
- name: raft-change-before-term-commit
  breaks: a new leader changes membership before it has committed
  properties: [properties/raft/never-changes-membership-across-terms]
  changes:
    - in: reference/raft/node_election.cc
      replace: pending_change_ = log_.last();
    - in: reference/raft/node_membership.cc
      replace: '|| !CommittedInTerm()'
- name: raft-commit-old-term
  breaks: a leader commits entries of earlier terms by counting
  properties: [properties/raft/never-commits-an-older-term-by-counting]
  in: reference/raft/node_replication.cc
  replace: '|| log_.TermAt(quorum) != term_'
- name: raft-heartbeat-commits-unverified
  breaks: a heartbeat commits what the follower does not share
  properties: [properties/raft/never-commits-unverified-by-heartbeat]
  in: reference/raft/node_read.cc
  replace: std::min(progress.match, log_.commit())
  with: log_.commit()
- name: raft-leader-counts-undurable
  breaks: the leader counts its own unsynced log
  properties: [properties/raft/never-counts-its-own-undurable-log]
  in: reference/raft/node_replication.cc
  replace: return log_.stable();
  with: return log_.last();
- name: raft-prevote-raises-term
  breaks: a pre-vote disturbs a working leader
  properties: [properties/raft/pre-vote-unseats-nobody]
  in: reference/raft/node_election.cc
  replace: if (message.type == MessageType::kPreVote) return true;
- name: raft-read-before-term-commit
  breaks: a new leader serves reads before it knows what is committed
  properties: [properties/raft/never-reads-before-the-first-commit]
  in: reference/raft/node_read.cc
  replace: if (!CommittedInTerm()) { reads_before_commit_.push_back(read); } else
- name: raft-stale-read
  breaks: a deposed leader serves reads
  properties: [properties/raft/safety]
  seed: 553
  in: reference/raft/node_read.cc
  replace: round <= confirmed
  with: round <= read_round_
- name: raft-truncate-on-every-append
  breaks: a late append message cuts off newer entries
  properties: [properties/raft/never-cuts-the-log-at-a-delayed-append]
  in: reference/raft/node_replication.cc
  replace: log_.FindConflict(message.entries)
  with: 'message.entries.empty() ? 0 : message.index + 1'
- name: raft-vote-for-stale-log
  breaks: a member without the committed entries is elected
  by: [store/leader/is-never-one-that-lacks-a-write]
  properties: [properties/raft/never-votes-for-a-stale-log]
  in: reference/raft/node_election.cc
  replace: '&& log_.CoveredBy(message.log_term, message.index)'
- name: raft-vote-twice
  breaks: a member votes for two candidates in a term
  properties: [properties/raft/safety]
  seed: 256
  in: reference/raft/node_election.cc
  before: (pre && message.term > term_)
  insert: role_ == Role::kFollower ||
- name: raft-append-commits-unverified
  breaks: an empty append commits what the follower does not share
  properties: [properties/raft/never-commits-unverified-by-empty-append]
  in: reference/raft/node_replication.cc
  replace: std::min(message.commit, last_new)
  with: std::min(message.commit, log_.last())
- name: raft-argues-with-a-follower
  breaks: a follower that contradicts itself is asked the same again at once, and for ever
  properties: [properties/raft/never-argues-with-a-follower-that-contradicts-itself]
  in: reference/raft/progress.cc
  replace: if (rejected <= match)
  with: if (rejected <= match && state != State::kProbe)
- name: raft-candidate-drops-tail
  breaks: a candidate rolls back entries that it has acknowledged
  properties: [properties/raft/never-rolls-back-an-acknowledged-tail]
  in: reference/raft/node_election.cc
  after: Trace("BecomeCandidate");
  insert: TruncateFrom(log_.commit() + 1);
- name: raft-fixed-timeout
  breaks: all members have the same election timeout
  properties: [properties/raft/never-fails-to-elect-after-a-simultaneous-start]
  in: reference/raft/node_election.cc
  after: randomized_timeout_ = options_.election_ticks + static_cast<int>(random_.Below(options_.election_ticks));
  insert: randomized_timeout_ = options_.election_ticks;
- name: raft-full-window-silent
  breaks: a leader whose window is full sends nothing, also when all was lost
  properties: [properties/raft/never-keeps-silent-with-a-full-window]
  in: reference/raft/node_replication.cc
  before: if (progress.state != Progress::State::kSnapshot
  insert: if (progress.Paused()) return;
- name: raft-heartbeat-bypasses-term
  breaks: a heartbeat of an earlier term is confirmed
  properties: [properties/raft/never-answers-heartbeats-beside-the-loop]
  in: reference/raft/node.cc
  before: if (!AdmitTerm(message)) return;
  insert: |-
    if (message.type == MessageType::kHeartbeat) {
      return Send(
          {.type = MessageType::kHeartbeatReply, .to = message.from, .term = message.term, .context = message.context});
    }
- name: raft-heartbeat-cancels-campaign
  breaks: a heartbeat of the old leader ends a campaign of a newer term
  properties: [properties/raft/never-cancels-a-transfer-by-a-heartbeat]
  in: reference/raft/node_election.cc
  function: Node::AdmitOlderTerm
  insert: if (role_ == Role::kCandidate) { BecomeFollower(term_, message.from); return false; }
- name: raft-installing-follower-times-out
  breaks: heartbeats do not count while a snapshot is being installed
  properties: [properties/raft/never-campaigns-right-after-recovery]
  in: reference/raft/node_replication.cc
  before: election_elapsed_ = 0;
  insert: if (installing_ == 0)
- name: raft-joint-left-by-its-proposer
  breaks: only the leader that entered a joint configuration leaves it
  properties: [properties/raft/never-stays-in-a-joint-configuration]
  in: reference/raft/node_membership.cc
  function: Node::LeaveDue
  insert: if (log_.TermAt(pending_change_) != term_) return false;
- name: raft-leader-waits-for-its-disk
  breaks: a leader sends entries when its own disk has them
  properties: [properties/raft/never-leads-with-a-stalled-disk-and-commits-nothing]
  in: reference/raft/node.cc
  before: Trace("Ready");
  insert: |-
    for (Message& message : std::exchange(messages_, {})) {
      const bool held = message.type == MessageType::kAppend && !message.entries.empty();
      (held ? messages_when_durable_ : messages_).push_back(std::move(message));
    }
- name: raft-learner-campaigns
  breaks: a learner asks for votes
  properties: [properties/raft/never-campaigns-as-a-learner]
  in: reference/raft/node_election.cc
  replace: configuration_.IsVoter(options_.id) &&
- name: raft-learner-refuses-vote
  breaks: a member that does not know yet that it is a voter refuses to vote
  properties: [properties/raft/never-refuses-votes-after-promotion]
  in: reference/raft/node_election.cc
  function: Node::OnVoteRequest
  insert: if (!configuration_.IsVoter(options_.id)) return;
- name: raft-leaver-votes-not
  breaks: a candidate that leaves the configuration does not count its own vote
  properties: [properties/raft/never-forgets-the-vote-of-a-leaving-candidate]
  in: reference/raft/node_election.cc
  function: Node::RecordVote
  insert: if (!configuration_.voters.contains(from)) return;
- name: raft-lost-log-goes-on
  breaks: a member that lost its disk votes on
  properties: [properties/raft/never-votes-after-losing-its-disk]
  in: reference/raft/node_replication.cc
  replace: lost_log_ = message.commit > log_.last();
  with: lost_log_ = false;
- name: raft-matches-index-only
  breaks: an append is taken where only the number of the entry before it fits
  properties: [properties/raft/never-misses-a-conflict]
  in: reference/raft/node_replication.cc
  replace: if (!log_.Matches(message.index, message.log_term))
  with: if (message.index > log_.last())
- name: raft-no-no-op
  breaks: a leader begins its term without an entry
  properties: [properties/raft/never-begins-a-term-without-an-entry]
  in: reference/raft/node_election.cc
  replace: AppendOwn(EntryType::kNormal, nullptr);
- name: raft-old-pre-vote-unanswered
  breaks: a pre-vote of an earlier term is not answered
  properties: [properties/raft/never-stalls-with-mixed-terms]
  in: reference/raft/node_election.cc
  replace: Send({.type = MessageType::kPreVoteReply, .to = message.from, .reject = true});
- name: raft-pre-candidate-for-ever
  breaks: a pre-candidate that hears a leader does not follow it
  properties: [properties/raft/never-stays-a-pre-candidate]
  in: reference/raft/node_replication.cc
  before: if (role_ != Role::kFollower
  insert: if (role_ == Role::kPreCandidate) return;
- name: raft-pre-votes-count
  breaks: a late pre-vote counts as a vote
  properties: [properties/raft/never-counts-pre-votes-as-votes]
  in: reference/raft/node_election.cc
  replace: if (message.type == MessageType::kPreVoteReply)
  with: if (message.type == MessageType::kPreVoteReply && role_ != Role::kCandidate)
- name: raft-probe-needs-news
  breaks: a follower that is up to date stays in probe after a broken connection
  properties: [properties/raft/never-stays-in-probe-at-the-last-index]
  in: reference/raft/node_replication.cc
  replace: '&& !confirmed'
- name: raft-read-numbers-repeat
  breaks: reads of two lives of a process have the same numbers
  properties: [properties/raft/never-takes-an-old-read-answer-for-a-new-one]
  in: reference/raft/node.cc
  before: BecomeFollower(term_, kNoNode)
  insert: next_read_number_ = 0;
- name: raft-refuses-leaders-pre-vote
  breaks: a leader that starts again is refused because it leads
  properties: [properties/raft/never-refuses-the-leaders-own-pre-vote]
  in: reference/raft/node_election.cc
  replace: '&& leader_ != message.from'
- name: raft-removed-leader-counts-itself
  breaks: a removed leader leads on and counts itself
  properties: [properties/raft/never-counts-itself-after-removal]
  changes:
    - in: reference/raft/node_membership.cc
      replace: if (!configuration_.IsVoter(options_.id)) { BecomeFollower(term_, kNoNode); return configuration_; }
    - in: reference/raft/node_replication.cc
      before: if (id != options_.id) return progress_.at(id).match;
      # ourselves in the place of the last voter
      insert: |-
        const bool removed = !configuration_.IsVoter(options_.id);
        if (removed && id == *configuration_.voters.rbegin()) return log_.stable();
- name: raft-snapshot-keeps-configuration
  breaks: a snapshot does not bring its configuration
  properties: [properties/raft/never-keeps-its-configuration-over-a-snapshot]
  in: reference/raft/node_replication.cc
  before: configuration_ = snapshot.meta.configuration;
  insert: if (configuration_.voters.empty())
- name: raft-snapshot-loses-to-conflict
  breaks: a snapshot is not installed over a conflicting entry
  properties: [properties/raft/never-loops-over-a-snapshot-that-meets-a-conflict]
  in: reference/raft/node_replication.cc
  before: else { RestoreSnapshot(
  insert: else if (meta.index <= log_.last()) { reply.index = log_.commit(); }
- name: raft-snapshot-of-old-term
  breaks: a snapshot of an earlier term is taken
  properties: [properties/raft/never-takes-a-snapshot-of-an-earlier-term]
  in: reference/raft/node_election.cc
  function: Node::AdmitOlderTerm
  insert: if (message.type == MessageType::kSnapshot) return true;
- name: raft-snapshot-state-needs-its-index
  breaks: a leader waits for a snapshot although the log would do
  properties: [properties/raft/never-waits-for-a-needless-snapshot]
  in: reference/raft/node_replication.cc
  before: if (progress.match + 1 >= log_.first())
  insert: if (progress.match < progress.pending_snapshot) break;
- name: raft-step-down-forgets-vote
  breaks: a member that steps down forgets its vote of the term
  properties: [properties/raft/never-forgets-its-vote-on-stepping-down]
  in: reference/raft/node_election.cc
  before: role_ = Role::kFollower;
  insert: vote_ = kNoNode;
- name: raft-tolerates-second-leader
  breaks: a leader follows another one of its own term
  properties: [properties/raft/never-tolerates-two-leaders-in-a-term]
  in: reference/raft/node_replication.cc
  replace: CHECK(role_ != Role::kLeader)
  with: CHECK(true)
- name: raft-transfer-not-forced
  breaks: the others stand by a leader that hands over
  properties: [properties/raft/never-elects-the-old-leader-again]
  in: reference/raft/node_election.cc
  replace: request.forced = type == CampaignType::kTransfer;
- name: raft-transfer-outlives-leadership
  breaks: a transfer of leadership is not over with the leadership
  properties: [properties/raft/never-keeps-the-transfer-flag]
  in: reference/raft/node_election.cc
  replace: transferee_ = kNoNode;
- name: raft-transfer-to-learner
  breaks: leadership is handed to a learner
  properties: [properties/raft/never-transfers-to-a-non-voter]
  in: reference/raft/node_election.cc
  replace: configuration_.IsVoter(to)
  with: configuration_.Contains(to)
- name: raft-vote-in-second-write
  breaks: term and vote are written one after the other
  properties: [properties/raft/never-writes-term-and-vote-apart]
  in: reference/raft/node.cc
  replace: HardState{term_, vote_, log_.commit()}
  with: 'HardState{term_, written_hard_state_ && written_hard_state_->term == term_ ? vote_ : kNoNode, log_.commit()}'
- name: raft-votes-tell-no-commit
  breaks: candidates and voters do not tell each other what is committed
  properties: [properties/raft/never-fails-to-elect-while-a-change-is-applied]
  in: reference/raft/node_election.cc
  function: Node::LearnCommit
  insert: return;
- name: raft-leader-sends-no-heartbeats
  breaks: an idle leader is silent, so its followers elect another one
  by: [store/leader/stays-while-nothing-is-written]
  in: reference/raft/node.cc
  replace: role_ != Role::kLeader || heartbeat_elapsed_ < options_.heartbeat_ticks
  with: 'true'
