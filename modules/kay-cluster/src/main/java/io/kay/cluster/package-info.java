/**
 * Several machines as one system: who belongs to the cluster, and which machine runs which domain. Nothing here sends
 * messages of actors; the links follow what this package decides.
 *
 * <p>A cluster has either voters, which decide by Raft, or pods, which keep their decisions and state in PostgreSQL.
 * kay replicates no state in either.
 *
 * <h2>Addresses</h2>
 *
 * <p>An id leads to its instance wherever its domain runs. A browser may be connected to any machine, and reaches the
 * actors of all. The id of an actor in a browser, and a broadcast to such actors, reach the browsers of all machines.
 * When a machine fails, its browser pages are gone.
 *
 * <p>A question to all brings one answer of each instance over the network. If you need only a sum or the like, make it
 * a {@link io.kay.MergingQuestion}, so that each machine sends a few merged answers.
 *
 * <p>An instance with a key is unique in the whole cluster. The domains that begin together share the keys evenly, so
 * {@code findOrSpawn} may spawn on another machine. A machine that joins later takes over a part of the keys, but no
 * instances. Messages by key then go through the machine that had the key first. So a message by id can overtake one by
 * key that the same sender has sent earlier; use only one of the two. On the new machine, {@code find} can miss an
 * instance until its system has started.
 *
 * <p>If a machine keeps no state, its domain and its instances end with it, and the other machines get its keys. A
 * machine that was cut off runs its instances until it hears that it was removed, so for that time two instances can
 * have one key. With a snapshot directory that does not happen.
 *
 * <h2>Delivery</h2>
 *
 * <ul>
 * <li>Messages from one sender to one recipient arrive in order, even if a connection breaks or a domain moves. Across
 *     a crash, that holds only with commits.
 * <li>No message is lost or repeated while both machines run and belong to the cluster. Without commits, a crash can do
 *     both.
 * <li>An ask fails with a {@link io.kay.DomainLostException} when the machine of its recipient fails, and may have been
 *     handled. One that was passed on by key waits for its timeout instead.
 * <li>A {@code collect} also fails in that way when a domain moves before all its instances have answered; ask again.
 *     Without a majority of the voters it waits for machines that do not answer, so use {@code orTimeout}.
 * </ul>
 *
 * <h2>With commits</h2>
 *
 * <p>A {@code send} that returned takes effect once, and so does each message that follows from it. That holds across
 * crashes, power cuts, moves and joins, and for messages that are passed on by key. A message leaves when the sender's
 * commit is durable, and the sender keeps it until the receiver's is. So each hop waits for a commit.
 *
 * <ul>
 * <li>A thread's {@code send} to another domain waits for the commits of both, so a later read through any machine
 *     finds it. With voters, if the other domain is away, it returns after {@code kay.inbox.max-wait}; the message is
 *     durable and arrives later.
 * <li>A thread's {@code ask}, {@code find} or {@code findOrSpawn} needs no commit of the asker. If it changes nothing,
 *     neither machine writes. It is not sent again after a crash of either, so repeat it with a request id.
 * <li>A question is committed like a message if it is sent in {@code together}, comes with a birth, is asked by a
 *     handler or a browser, or is passed on by key.
 * <li>A {@code collect} leaves after the asker's next commit. If it changes nothing, it is written only by a commit
 *     that finds it under way.
 * </ul>
 *
 * <p>Machines can switch to commits one by one, and the promise holds between two domains that both have them. After a
 * restore from commits, the meter {@code kay.link.missing} does not count what an older backup lacks.
 *
 * <h2>A journal that is left</h2>
 *
 * <p>A domain that finds a journal replays it at its start, with all that other domains had sent to it, and then takes a
 * snapshot. Its handlers send their messages again, and recipients in other domains handle them a second time. A message
 * that the domain had only passed on by its key is recognized as a duplicate.
 *
 * <h2>While versions differ</h2>
 *
 * <p>Messages and answers are converted between versions, by the {@code @Formerly} and {@code @Backfill} of both. A version
 * cannot read a message if it lacks the class or its handler, or if the conversion would lose or invent a value. A
 * record that lacks a component of the other version counts as such a loss, if its sender could have read it before.
 *
 * <ul>
 * <li>If a thread sends, asks or sets a timer with such a message, it gets an {@link io.kay.UnknownMessageException},
 *     which is status 503 over HTTP. Nothing is sent. So a timer that each start sets must not have a new message yet.
 * <li>If a handler or timer sends it, or the domain changes its version while it is under way, it waits until one
 *     version runs both ends. All later messages from that domain or front to the other domain wait behind it. The
 *     receiver's log and the health {@code kayCluster} say so.
 * <li>If a browser sends it or is to get it, it is a dead letter.
 * </ul>
 *
 * <table class="striped">
 * <caption>Calls that are not converted</caption>
 * <tr><th>case</th> <th>result</th></tr>
 * <tr><td>A parameter is in only one version, and is neither {@code @Nullable} nor has a {@code @Backfill}.</td>
 *     <td>Calls between the versions fail without effect.</td></tr>
 * <tr><td>The same is true of a component of an answer.</td> <td>Calls from the version that has the component fail
 *     without effect.</td></tr>
 * <tr><td>A record in a call has a new component, and a stored record or another call's answer has one of that
 *     name.</td> <td>Calls from an old pod that pass such a record fail without effect, unless they are {@code @Spawn}
 *     methods. A handler on an old pod can read the record only while the component is null or equals its
 *     {@code @Backfill}.</td></tr>
 * <tr><td>An old pod copies such a record into a new instance or one of its own, or passes its components as single
 *     parameters.</td> <td>The copy gets the {@code @Backfill}. kay does not notice that.</td></tr>
 * <tr><td>A {@code @RequestId} is a new parameter, or has another type.</td> <td>Calls between the versions fail
 *     without effect.</td></tr>
 * <tr><td>A method's whole number becomes a decimal, and its class gains a migration.</td> <td>Calls between the
 *     versions fail without effect, as cents may have become euros. kay notices no other change of a unit, so add a new
 *     method for one.</td></tr>
 * <tr><td>An answer has a value that its asker lacks.</td> <td>The call fails after its effect. Inside a transaction,
 *     it is undone instead.</td></tr>
 * <tr><td>A refusal cannot be converted, or has a renamed constant for an old pod.</td> <td>The asker gets its text
 *     alone, which is status 422.</td></tr>
 * <tr><td>The first callee of a {@code @Transactional("kay")} method is on the other version.</td> <td>That version
 *     must be able to take each of its calls.</td></tr>
 * <tr><td>A handler on an old pod answers the handle of a renamed question that a new pod has taken.</td> <td>The
 *     answer is dropped.</td></tr>
 * </table>
 *
 * <p>A pod, or a machine that takes over, drops nothing from a domain unless its settings name it. It declines a domain
 * with data for which its version has no place, and the domain waits for the other version; {@code kayCluster} and the
 * log say why. An old pod that starts again fails if it is given such a domain. After a version has removed a field,
 * old pods may find it empty.
 *
 * <h2>The threads of a pod</h2>
 *
 * <p>The domains of a pod share their threads, about one for each CPU, and commit together in one statement. So the
 * more callers there are, the less each call costs. More domains make each move shorter, but each commit smaller. The
 * threads come from the builder's {@code threads}, are named {@code kay-worker-shared-<n>}, and also send the commits
 * to the database.
 *
 * <p>A slow or blocked handler holds up the commits of its own domain. The other domains lose a few milliseconds, as
 * kay adds a thread for them and leaves the slow domain out of their commits. But a very large change, such as a
 * broadcast that writes millions of instances, delays all domains of the pod while it is collected and written.
 *
 * <p>The domains divide the CPUs as workers. With 64 CPUs and 8 domains, a domain gets 8 workers on a pod that is
 * alone, and 32 on one of four pods. It gets at least one, and keeps them until it moves. So until the next rolling
 * update, a pod uses fewer CPUs after a scale-out, and has up to twice as many workers as CPUs after a scale-in.
 * {@code kay.workers} sets the number for each domain instead.
 *
 * <h2>The memory of a pod</h2>
 *
 * <p>{@code kay.memory-limit} is the budget of the whole pod: its domains, front and links, and the dry run of a domain
 * that it is about to take. What a pod does depends on the share of that limit which it would hold:
 *
 * <ul>
 * <li>Up to 5/8, it takes running domains to even out the shares, until these differ by at most one domain.
 * <li>Up to 11/16, it takes domains that would otherwise run nowhere, or that you move to it.
 * <li>Above 11/16, it gives domains to pods that have room, the largest first.
 * <li>At 3/4, instances can grow no further, and their handlers get an {@code OutOfMemoryError}.
 * <li>Up to 7/8, an empty pod takes one domain.
 * </ul>
 *
 * <p>A new pod takes waiting domains first. Where small domains are in the way of a large one, kay moves them. So a
 * cluster can start from zero and stop pod by pod, while a part of its state does not answer.
 *
 * <p>The parts of the cache that a domain has mapped count in full. The kernel also charges the container for other
 * cached files, but takes that memory back when it is needed. In a full memory, a domain takes messages from others
 * until its inboxes hold its part of half of {@code kay.inbox.total-limit}, or 2 MiB if that is more.
 *
 * <h2>A pod without the database</h2>
 *
 * <p>A pod asks the others over its links when its heartbeats have failed for half of {@code kay.cluster.detection}, or
 * its commits for {@code kay.store.jdbc.timeout}. It refuses traffic once one of these has held for 2 s:
 *
 * <ul>
 * <li>Another pod reaches the database.
 * <li>It has no link to another pod, which may therefore have taken over. That also holds if a pod ends during an
 *     outage of all.
 * <li>A pod that it does not know has greeted it.
 * </ul>
 *
 * <p>A single system cannot learn of a successor without the database, nor can a pod that was alone and that no other
 * reaches. Both stay ready.
 *
 * <h2>When pods come and go</h2>
 *
 * <ul>
 * <li>A pod that starts waits for its share of the domains, up to {@code kay.cluster.join-timeout}. Its start fails if
 *     it cannot read a domain or reach the other pods. A running pod that cannot take a domain declines it, and tries
 *     again after 1 s. That time doubles up to 10 minutes, or to 16 s while a domain runs nowhere.
 * <li>A domain that moves is first downloaded and checked by the next pod, after a snapshot if its log is longer than 4
 *     MiB. The pause is longer if another snapshot comes between, or the next pod is uploading one. The owner waits a
 *     tenth of {@code kay.shutdown.drain-timeout} for open replies and collects, and a second for offloaded work. What
 *     takes longer ends as at a restart.
 * <li>A pod that stops hands over one domain after the other, as far as they fit and for up to
 *     {@code kay.shutdown.drain-timeout}. It saves the rest.
 * <li>A killed pod loses its domains once its port refuses connections and it has missed one heartbeat. If it starts
 *     again under its name, it joins when its former process is removed. At the same address, it removes that process
 *     itself.
 * <li>A pod that freezes or loses the database loses its domains after {@code kay.cluster.detection} and
 *     {@code kay.cluster.patience}. When it wakes, it fails its open questions, closes its browser pages and joins
 *     again.
 * <li>If pods have no link for {@code kay.cluster.detection}, the one with most dead links is removed. It refuses
 *     traffic until it reaches all others.
 * </ul>
 *
 * <p>While a domain waits for a pod with room, the pods start and are ready all the same, and a {@code collect} waits.
 * But start-up code that sends to that domain fails the start after {@code kay.commits.timeout}, so start such pods
 * together.
 *
 * <p>If a domain {@code is too large for a pod}, give the pods more memory. A new pod that is offered a running domain
 * of that size fails its start, which stops the update. If each domain fits a new pod, but the pods together are too
 * small, the update goes on. Some domains then wait until you add pods or undo the update.
 *
 * <h2>Queries while versions differ</h2>
 *
 * <p>A query follows renamed fields and constants, and widened numbers. On a pod that lacks a field, the query reads
 * the value of its {@code @Backfill} or initializer. Without one, the field is absent if it can be, and a text or
 * collection is empty. These queries fail with status 503:
 *
 * <ul>
 * <li>one that names any other missing field, such as a new {@code int}, or a field with another structure, such as a
 *     value that became a list;
 * <li>one whose result has what the asker lacks: a constant, an absent value, or two keys that it has merged;
 * <li>one that orders by reordered constants;
 * <li>one that compares a new component of a list's elements, or names one entry of a renamed map;
 * <li>if the new version adds a migration, one that names a missing field or a widened number. A new pod may still
 *     select a new field that is {@code @Nullable} or has a {@code @Backfill}.
 * </ul>
 *
 * <h2>The filter of keys from a former single process</h2>
 *
 * <ul>
 * <li>The filter takes two bytes for each old key on the heap of each pod, and at most 32 MiB.
 * <li>The filter mistakes about one new key in a thousand for an old one, and more beyond 16 million old keys. Calls to
 *     such a key always go through domain 0, and so do those for an old key whose instance has died.
 * <li>Named timers stay in domain 0.
 * <li>A state that was imported with its journal gets the filter at the second start of a pod.
 * </ul>
 *
 * <h2>A crash without commits</h2>
 *
 * <p>The domains of the failed machine go back to a snapshot, while the others keep what they have received from them.
 * So <b>a message between machines can take effect twice, or without its cause</b>.
 *
 * <p>What the domain had received since is lost, and counted in {@code kay.link.missing}. What it had sent stays in
 * effect. What the snapshot's unread messages and timers cause is sent again. That includes a message that it passes on
 * by its key.
 *
 * <p>So give a transfer a unique number that comes from outside, and let the recipient ignore numbers that it knows.
 * Even then, a crash can keep the credit and lose the debit. Only commits and cluster snapshots keep the machines consistent.
 *
 * <h2>Types while versions differ</h2>
 *
 * <p>Types convert as for stored messages, and back for each value that fits: a {@code long} to an {@code int}, or a
 * list of one to its element. A removed component follows the rules for a new one. Nothing is converted for a browser's
 * page.
 */
@NullMarked
package io.kay.cluster;

import org.jspecify.annotations.NullMarked;
