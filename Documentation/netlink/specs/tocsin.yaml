# SPDX-License-Identifier: ((GPL-2.0 WITH Linux-syscall-note) OR BSD-3-Clause)
#
# The door of tocsin.ko.  tools/gen/regen turns this file into
# include/uapi/linux/tocsin.h and kmod/generated/ with the kernel's own
# generator; tools/gen/check verifies that they belong together.
#
# All times are nanoseconds on the raw clock plus time suspended.

name: tocsin

# The operation table of this level is what 6.1 has; split ones need 6.2.
protocol: genetlink-legacy
kernel-policy: global

doc: |
  Safety timer and heartbeat of the Tocsin cluster manager.

  A process attaches (one instance a network namespace; outside the initial one
  with action report only), sets keys and peers, arms, and from then on renews
  the safety lease by /dev/tocsin (see pet).
  Views are accepted and installed as the rules in membership.rst
  say.  All operations that change something need CAP_NET_ADMIN in the initial
  user namespace, and all but attach and a forced disarm must come from the
  socket that attached.

definitions:
  -
    type: const
    name: name-max
    value: 63
    doc: Longest name of a node, without the end.
  -
    type: const
    name: reason-max
    value: 120
    doc: Longest reason of a requested TOC, without the end.
  -
    type: const
    name: key-size
    value: 32
    doc: Bytes of a key.
  -
    type: const
    name: key-slots
    value: 2
    doc: Two, so that a new key can come before the old one goes.
  -
    type: const
    name: address-max
    value: 16
    doc: Bytes of the longest address.
  -
    type: const
    name: heard-size
    value: 32
    doc: Bytes of the bitmap of nodes that a peer hears.
  -
    type: const
    name: data-max
    value: 2048
    doc: Most bytes of the flight recorder in one message.
  -
    type: enum
    name: action
    doc: What a TOC does.
    value-start: 0
    entries:
      -
        name: panic
        doc: panic(), hence kdump where a crash kernel is loaded.
      -
        name: restart
        doc: Restart at once, without a dump.
      -
        name: report
        doc: |
          Fall silent for good and send an event; the machine lives. For tests;
          the only action outside the initial network namespace.
  -
    type: const
    name: action-last
    value: 2
    doc: Largest number of an action.
  -
    type: flags
    name: warning
    doc: What may keep a node from going down as it should.
    entries:
      -
        name: no-kdump
        doc: No crash kernel is loaded, a TOC leaves no dump.
      -
        name: no-restart
        doc: No crash kernel and panic_timeout is 0, so the node would hang.
      -
        name: no-hardlockup-panic
        doc: |
          A CPU stuck with interrupts off is not noticed by itself: there is no
          hard lockup detector, or kernel.hardlockup_panic is 0.
      -
        name: margin
        doc: The TOC margin is below 20 ms, which few machines keep.
      -
        name: no-gasp
        doc: |
          The peers will not be told of a panic, or not on all paths; the kernel
          log says why.

attribute-sets:
  -
    name: member
    attributes:
      -
        name: id
        type: u16
        checks: { min: 1, max: 256 }
        doc: Node id.
      -
        name: incarnation
        type: u64
        doc: Drawn at random when its node attached; never 0.
  -
    name: view
    attributes:
      -
        name: epoch
        type: u64
        doc: From 1, one more with each view; 0 or without it, no view.
      -
        name: hash
        type: u64
        doc: core_view_hash() of all the others; what is wrong is refused.
      -
        name: arbiter
        type: u64
        doc: Identity of the quorum server's state; 0, no arbiter.
      -
        name: state
        type: u64
        doc: Number of the replicated state that its members hold (rule 10).
      -
        name: coordinator
        type: u16
        doc: Node id of the member that orders updates.
      -
        name: member
        type: nest
        nested-attributes: member
        multi-attr: true
        doc: 1 to 64, in ascending order of id.
  -
    name: age
    attributes:
      -
        name: id
        type: u16
        doc: A member of the installed view that the accepted one excludes.
      -
        name: incarnation
        type: u64
        doc: That member's.
      -
        name: ns
        type: u64
        doc: How long ago its newest acknowledged heartbeat came (H, rule 3).
  -
    name: path
    attributes:
      -
        name: index
        type: u8
        checks: { max: 7 }
        doc: The same at both ends.
      -
        name: local
        type: binary
        doc: 4 bytes of IPv4 or 16 bytes of IPv6 address.
      -
        name: remote
        type: binary
        doc: The peer's; of the same family as local.
      -
        name: scope
        type: u32
        doc: Interface index, for link-local IPv6 addresses.
      -
        name: state
        type: u8
        doc: 0 down, 1 init (heard, but it does not hear), 2 up; as in BFD.
      -
        name: heard-ns
        type: u64
        doc: When the newest heartbeat came; 0, never.
      -
        name: received
        type: u64
        doc: Heartbeats taken.
      -
        name: lost
        type: u64
        doc: Heartbeats missing in the sequence of those taken.
      -
        name: sent
        type: u64
        doc: Heartbeats handed to the network.
      -
        name: send-errors
        type: u64
        doc: Heartbeats that the network did not take.
      -
        name: drops
        type: u64
        doc: Datagrams from the peer's address that were refused.
      -
        name: rtt-last-ns
        type: u64
        doc: Newest round trip, without the time at the peer; 0, none yet.
      -
        name: rtt-min-ns
        type: u64
        doc: Shortest round trip.
      -
        name: rtt-smoothed-ns
        type: u64
        doc: Mean of the round trips, the newest with a weight of 1/8.
      -
        name: last-words
        type: u8
        doc: |
          When this node sends last words on the path: 1 at any panic, 2 at a TOC. Or why it does
          not: 0 not armed, 3 gasp=off, 4 the action, 5 PREEMPT_RT, 6 no memory, 7 no key, 8 no
          route, 9 IPsec, 10 unknown neighbour, 11 no port of a bond or bridge, 12 the kind of
          device, 13 its driver.
  -
    name: peer
    attributes:
      -
        name: id
        type: u16
        checks: { min: 1, max: 256 }
        doc: Node id.
      -
        name: name
        type: string
        checks: { max-len: name-max }
        doc: For messages and crash dumps.
      -
        name: path
        type: nest
        nested-attributes: path
        multi-attr: true
        doc: 1 to 8, in order of the index, from 0.
      -
        name: incarnation
        type: u64
        doc: Proven fresh (no recording); 0, none is.
      -
        name: heard
        type: flag
        doc: A path is up and was heard within half the member timeout.
      -
        name: heard-ns
        type: u64
        doc: When the newest heartbeat came on a path that is up; 0, never.
      -
        name: acked-ns
        type: u64
        doc: Newest own send time that it returned and that counts; 0, none.
      -
        name: installed-epoch
        type: u64
        doc: As its newest heartbeat says; 0, none.
      -
        name: frontier-epoch
        type: u64
        doc: Of the view that it has accepted, else installed; 0, none.
      -
        name: frontier-hash
        type: u64
        doc: Of the same view.
      -
        name: interval-us
        type: u32
        doc: Its heartbeat interval in microseconds.
      -
        name: flags
        type: u16
        doc: |
          Bits of its newest heartbeat: 1 armed, 2 joining (no view installed), 4
          leaving (disarmed with a view installed), 8 stalled (its cluster manager is
          late with a renewal), 16 in-view (this node is in its installed view), 32
          gasp (its last words). The high byte is what its cluster manager gave to notes-set.
      -
        name: acknowledged
        type: flag
        doc: Its incarnation is in the acknowledge set.
      -
        name: hears
        type: binary
        doc: Bitmap of the nodes that it hears, node n is bit (n - 1) % 8 of byte (n - 1) / 8.
  -
    name: gasp
    doc: The last state of a dead acceptor (membership.rst, rule 7).
    attributes:
      -
        name: promised-counter
        type: u64
        doc: Ballot promised for the epoch after the installed one; 0, none.
      -
        name: promised-node
        type: u16
        doc: Node id of that ballot.
      -
        name: ballot-counter
        type: u64
        doc: Ballot with which it has accepted; 0, nothing accepted.
      -
        name: ballot-node
        type: u16
        doc: Node id of that ballot.
      -
        name: accepted
        type: nest
        nested-attributes: view
        doc: The view accepted for that epoch, if any.
  -
    name: event
    attributes:
      -
        name: type
        type: u8
        doc: |
          0 peer-heard, 1 peer-silent (for half the member timeout), 2 path-state, 3
          frontier (a peer's installed epoch or frontier changed), 4 lease-half gone, 5
          lease-three-quarters gone, 6 lease-holds (that under the accepted view began to),
          7 toc, 8 peer-gasp, 9 peer-notes (the high byte of its flags changed), 10 isolation.
      -
        name: time-ns
        type: u64
        doc: When it was sent.
      -
        name: peer
        type: u16
        doc: Node id; 0 where no peer is meant.
      -
        name: path
        type: u8
        doc: |
          Of path-state, the index; of lease-half and -three-quarters, 0 quorum, 1 safety; of
          isolation, the new isolation-state.
      -
        name: flags
        type: u16
        doc: As of the peer.
      -
        name: incarnation
        type: u64
        doc: As of the peer.
      -
        name: installed-epoch
        type: u64
        doc: As of the peer.
      -
        name: frontier-epoch
        type: u64
        doc: As of the peer.
      -
        name: frontier-hash
        type: u64
        doc: As of the peer.
      -
        name: value-ns
        type: u64
        doc: |
          Of peer-silent, the age of its newest heartbeat; of path-state, the state of
          the path, not a time; of lease-half and -three-quarters, what is left; of toc,
          the verdict, not a time; of isolation, isolation-lease-ns, and at its end its duration.
      -
        name: lost
        type: u64
        doc: Events lost so far; when it grows, read the state again.
      -
        name: gasp
        type: nest
        nested-attributes: gasp
        doc: Of a peer-gasp; without it, its words were lost.
  -
    name: status
    attributes:
      -
        name: attached
        type: flag
        doc: Without it, configuration, leases and views are left out.
      -
        name: armed
        type: flag
        doc: The leases run.
      -
        name: owned
        type: flag
        doc: The asking socket is the one that attached.
      -
        name: verdict
        type: u8
        doc: |
          Why the node goes down: 0 it does not, 1 the quorum lease ran out, 2 the
          safety lease ran out, 3 the cluster manager went away, 4 evicted by a newer
          view, 5 requested, 6 stopped together with its clocks, 7 the gates were not shut in
          time, 8 the isolation timeout ran out, 9 an excluded node did not end its packages.
      -
        name: action
        type: u8
        enum: action
      -
        name: node-id
        type: u16
        doc: Of this node.
      -
        name: port
        type: u16
        doc: UDP port of all nodes, in host order.
      -
        name: cluster-id
        type: u64
        doc: As attached.
      -
        name: incarnation
        type: u64
        doc: Drawn when it attached.
      -
        name: now-ns
        type: u64
        doc: The clock that all these times are of.
      -
        name: safety-ns
        type: u64
        doc: End of the safety lease; all ones when there is none.
      -
        name: quorum-ns
        type: u64
        doc: End of the quorum lease; all ones when there is none.
      -
        name: interval-ns
        type: u64
        doc: As attached.
      -
        name: member-timeout-ns
        type: u64
        doc: As attached.
      -
        name: safety-timeout-ns
        type: u64
        doc: As attached.
      -
        name: toc-margin-ns
        type: u64
        doc: As attached.
      -
        name: on-detach-ns
        type: u64
        doc: As attached.
      -
        name: frontier-epoch
        type: u64
        doc: Of the view accepted, else installed; 0, none.
      -
        name: frontier-hash
        type: u64
        doc: Of the same view.
      -
        name: installed
        type: nest
        nested-attributes: view
        doc: The view that counts.
      -
        name: accepted
        type: nest
        nested-attributes: view
        doc: The view accepted for the next epoch, if any.
      -
        name: warnings
        type: u32
        doc: What arming warned of, bits of enum tocsin_warning.
      -
        name: isolation-timeout-ns
        type: u64
        doc: As set.
      -
        name: isolation-mode
        type: u8
        doc: As set; 0 without a timeout.
      -
        name: isolation-state
        type: u8
        doc: |
          0 not isolated, 1 the gates close, 2 they are shut, 3 an idle node waits, 4 the node is
          excluded, and may end its packages behind shut gates.
      -
        name: isolation-began-ns
        type: u64
        doc: When the last isolation began; 0, never.
      -
        name: isolation-lease-ns
        type: u64
        doc: The end of the quorum lease at that time. The timeout counts from it.
      -
        name: obstacle
        type: u8
        doc: |
          What keeps the gates from shutting: 0 nothing, 1 the kernel, 2 no memory,
          3 an adapter that is not Ethernet, 4 XDP, 5 tc, 6 an exempt disk on the network.
          While they close also 7 a CPU or driver, 8 a qdisc, 9 a ring, 10 requests of a disk.
          At any time 11 a ring without a link, 12 a packet gate that could not be tried,
          13 an RDMA device in use, 14 an RDMA device without a gate.
      -
        name: obstacle-device
        type: string
        doc: The interface or disk of that obstacle; may be empty.
      -
        name: doubtful-adapter
        type: string
        doc: An adapter that may keep packets in its ring when it loses its link; may be empty.
  -
    name: drop
    attributes:
      -
        name: reason
        type: u8
        doc: |
          1 length, 2 magic, 3 version, 4 key (none with that id), 5 mac, 6 field (out
          of range), 7 cluster (another), 8 destination (another node), 9 peer (none
          configured), 10 path (not that it was sent on), 11 address (not that of the
          path), 12 replay, 13 incarnation (not the one that is heard).
      -
        name: count
        type: u64
        doc: Datagrams since the instance was made.
  -
    name: late
    attributes:
      -
        name: below-ns
        type: u64
        doc: The interval ends here, and the one before ends where it begins; all ones in the last.
      -
        name: count
        type: u64
        doc: Rounds of the timer.
  -
    name: stats
    attributes:
      -
        name: received
        type: u64
        doc: Heartbeats taken, of all peers.
      -
        name: sent
        type: u64
        doc: Heartbeats handed to the network.
      -
        name: send-errors
        type: u64
        doc: Heartbeats that the network did not take.
      -
        name: late-last-ns
        type: u64
        doc: How late the heartbeat timer ran.
      -
        name: late-max-ns
        type: u64
        doc: The most that it has been.
      -
        name: check-late-max-ns
        type: u64
        doc: The longest that a check of the leases has come later than due.
      -
        name: pets
        type: u64
        doc: Renewals asked for.
      -
        name: events-lost
        type: u64
        doc: Events for which there was no room; read the state again.
      -
        name: drop
        type: nest
        nested-attributes: drop
        multi-attr: true
        doc: One for each reason.
      -
        name: late
        type: nest
        nested-attributes: late
        multi-attr: true
        doc: How often the heartbeat timer ran how late, from early to late.
      -
        name: check-late-recent-ns
        type: u64
        doc: As check-late-max-ns, but a delay counts for only 24 to 48 hours.
  -
    name: attrs
    name-prefix: tocsin-a-
    attributes:
      -
        name: cluster-id
        type: u64
        doc: The same on all nodes; others' heartbeats are refused.
      -
        name: node-id
        type: u16
        checks: { min: 1, max: 256 }
        doc: Of this node.
      -
        name: name
        type: string
        checks: { max-len: name-max }
        doc: Of this node, for messages and crash dumps.
      -
        name: port
        type: u16
        checks: { min: 1 }
        doc: UDP port of all nodes, in host order.
      -
        name: interval-ns
        type: u64
        doc: Between heartbeats; 5 ms to 10 s, by default 100 ms.
      -
        name: member-timeout-ns
        type: u64
        doc: |
          How long a quorum lease is, and a peer's silence until it counts as dead; 8
          intervals to 300 s, by default 1 s.
      -
        name: safety-timeout-ns
        type: u64
        doc: How long a renewal lasts; 100 ms to 300 s, by default 5 s.
      -
        name: toc-margin-ns
        type: u64
        doc: |
          From the end of a lease to the stop of the last CPU; 4 ms to 60 s, by
          default 100 ms. The leases are checked four times in it. (cmcld's
          configuration begins at 10 ms; less is for tests.)
      -
        name: on-detach-ns
        type: u64
        doc: Grace after the socket closes while armed; 0 is a TOC at once.
      -
        name: action
        type: u8
        checks: { max: action-last }
        doc: |
          Enum action; without it, panic, and report outside the initial network
          namespace.
      -
        name: incarnation
        type: u64
        doc: |
          In a request to attach: resume this incarnation, which is armed.
          In the answer: the incarnation, drawn by the kernel.
      -
        name: key-slot
        type: u8
        checks: { max: 1 }
        doc: 0 or 1.
      -
        name: key-id
        type: u32
        doc: Sent with each heartbeat, so that the other end finds the key.
      -
        name: key
        type: binary
        checks: { exact-len: key-size }
        doc: Of HMAC-SHA-256.
      -
        name: key-transmit
        type: flag
        doc: Sign with this key from now on; without it, only accept it.
      -
        name: peer
        type: nest
        nested-attributes: peer
        doc: To peer-set, what is wanted; in an answer, what is known.
      -
        name: target
        type: u16
        checks: { min: 1, max: 256 }
        doc: Node id of the peer that is meant.
      -
        name: force
        type: flag
        doc: Disarm also as a member of a view, and from any socket.
      -
        name: view
        type: nest
        nested-attributes: view
        doc: The one to accept, or to install.
      -
        name: ballot-counter
        type: u64
        doc: From 1.
      -
        name: ballot-node
        type: u16
        doc: Node id of who proposes.
      -
        name: epoch
        type: u64
        doc: The next after the installed view's.
      -
        name: age
        type: nest
        nested-attributes: age
        multi-attr: true
        doc: One for each member that the accepted view excludes.
      -
        name: reason
        type: string
        checks: { max-len: reason-max }
        doc: Into the panic message and the flight recorder.
      -
        name: status
        type: nest
        nested-attributes: status
      -
        name: stats
        type: nest
        nested-attributes: stats
      -
        name: event
        type: nest
        nested-attributes: event
      -
        name: offset
        type: u32
        doc: Bytes from the beginning of the flight recorder.
      -
        name: size
        type: u32
        doc: Bytes of the whole flight recorder.
      -
        name: data
        type: binary
        doc: Up to data-max bytes from the offset on.
      -
        name: notes
        type: u16
        doc: Flags for the heartbeats to a peer; the low byte must be 0.
      -
        name: isolation-timeout-ns
        type: u64
        doc: How long a node may stay behind shut gates; at most 1 h. With 0 it is never isolated.
      -
        name: isolation-mode
        type: u8
        checks: { max: 3 }
        doc: |
          Without a quorum lease the node 0 is reset, 1 shuts its gates, 2 only waits (idle),
          3 shuts its gates, and ends its packages if it is excluded (purge).
      -
        name: gate-address
        type: binary
        multi-attr: true
        doc: A stationary address of this node, 4 or 16 bytes; at most 64.
      -
        name: gate-port
        type: u16
        multi-attr: true
        checks: { min: 1 }
        doc: A TCP port on which the nodes listen, in host order; at most 8.
      -
        name: gate-disk
        type: string
        multi-attr: true
        checks: { max-len: 31 }
        doc: A disk that stays open, named as in /sys/block; at most 128.
      -
        name: gate-server-port
        type: u16
        checks: { min: 1 }
        doc: The quorum server's TCP port, in host order.  It passes only as a destination.

operations:
  enum-model: unified
  list:
    -
      name: attach
      doc: |
        Configure an instance and own it.  -EBUSY while another process owns
        it, or while it is armed, unless its incarnation is given: then it is
        resumed as configured and the answer is the same.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - cluster-id
            - node-id
            - name
            - port
            - interval-ns
            - member-timeout-ns
            - safety-timeout-ns
            - toc-margin-ns
            - on-detach-ns
            - action
            - incarnation
        reply:
          attributes:
            - incarnation
    -
      name: key-set
      doc: Put a key into one of the two slots.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - key-slot
            - key-id
            - key
            - key-transmit
    -
      name: peer-set
      doc: Add a peer with its paths, or change the addresses of one.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - peer
    -
      name: peer-del
      doc: Remove a peer; -EBUSY while it is a member of a view.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - target
    -
      name: arm
      doc: |
        Start the safety lease.  The answer tells warnings.  -EAGAIN while the
        machine is going to sleep.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request: { attributes: [ ] }
        reply:
          attributes:
            - status
    -
      name: pet
      doc: |
        Renew the safety lease; -ETIME when it is too late.  For tests, and where
        there is no /dev/tocsin: each request of generic netlink, this one too, waits
        uninterruptibly while a request of any other family sleeps and somebody is
        about to add or remove a family, and that may take longer than the lease
        lasts.  A write of the incarnation, 8 bytes in host order, to that device
        does the same and waits for nobody (kernel-module.rst, Renewals).
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request: { attributes: [ ] }
    -
      name: disarm
      doc: |
        Stop both leases.  -EBUSY for a member of a view that has not accepted
        one without itself, unless forced.  A forced disarm is taken from any
        socket.  Always -EBUSY behind closed gates.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - force
    -
      name: acknowledge
      doc: Hear and acknowledge a node that wants to join.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - target
            - incarnation
    -
      name: promise
      doc: |
        A ballot will be promised for this epoch; before PROMISE is said, so that
        the last words of this node tell of it.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - epoch
            - ballot-counter
            - ballot-node
    -
      name: accept
      doc: |
        In one critical section set the acknowledge set and the frontier, and
        read the ages of the members that the view excludes.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - view
            - ballot-counter
            - ballot-node
        reply:
          attributes:
            - age
    -
      name: install
      doc: Make the accepted view the installed one; -EAGAIN until its lease holds.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - view
    -
      name: toc-request
      doc: Take this node down now.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - reason
    -
      name: status-get
      doc: Leases, views, configuration.
      attribute-set: attrs
      do:
        request: { attributes: [ ] }
        reply:
          attributes:
            - status
    -
      name: peer-get
      doc: One peer, or all of them.
      attribute-set: attrs
      do:
        request:
          attributes:
            - target
        reply: &peer-reply
          attributes:
            - peer
      dump:
        reply: *peer-reply
    -
      name: stats-get
      doc: Counters.
      attribute-set: attrs
      do:
        request: { attributes: [ ] }
        reply:
          attributes:
            - stats
    -
      name: recorder-get
      doc: |
        A piece of the flight recorder, laid out as in recorder_format.h; in the
        initial network namespace only.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - offset
        reply:
          attributes:
            - offset
            - size
            - data
    -
      name: event
      doc: News of peers, paths and leases.
      attribute-set: attrs
      event:
        attributes:
          - event
    -
      name: leave
      doc: |
        This node leaves in order: it runs nothing any more that others must wait
        for. A view without it does not take it down from now on; the end of a
        lease still does. Until it has disarmed and attaches anew.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request: { attributes: [ ] }
    -
      name: timing-set
      doc: |
        Change the heartbeat interval and the member timeout, also while armed.
        EAGAIN: a shorter timeout would leave less than half of the lease, or
        make a peer silent. The takeover waits of all other nodes must cover
        the new timeout already.
        With safety-timeout-ns and toc-margin-ns in place of these two, it changes
        the times of the safety timer, and renews the safety lease.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - interval-ns
            - member-timeout-ns
            - safety-timeout-ns
            - toc-margin-ns
    -
      name: notes-set
      doc: |
        Set the high byte of the flags in the heartbeats to one peer. The module only
        carries it, for cluster managers that have no session with each other.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - target
            - notes
    -
      name: gates-set
      doc: |
        Set what may pass the shut gates (gates.rst); in the initial network namespace only.
        The first request installs the gates, and may wait for the RTNL.  -EAGAIN while they
        are closed.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - gate-address
            - gate-port
            - gate-disk
            - gate-server-port
    -
      name: isolation-set
      doc: |
        Set what follows a lost quorum lease (membership.rst, Isolation); after gates-set.
        -EAGAIN while the node is isolated; -ESTALE when it was excluded.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request:
          attributes:
            - isolation-timeout-ns
            - isolation-mode
    -
      name: resign
      doc: |
        Disarm a member that is idle. -EINPROGRESS for one that can end its packages: its gates
        shut, and it falls silent. -EBUSY for any other.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request: { attributes: [ ] }
    -
      name: purge-end
      doc: |
        Nothing of the packages is left: disarm, and open the gates (membership.rst, rule 35).
        -EBUSY unless the isolation-state is 4; -EIO if a write waits at the disk gate.
      attribute-set: attrs
      flags: [ admin-perm ]
      do:
        request: { attributes: [ ] }

mcast-groups:
  list:
    -
      name: events
