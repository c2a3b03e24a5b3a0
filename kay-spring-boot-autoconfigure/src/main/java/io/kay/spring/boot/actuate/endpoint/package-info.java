/**
 * The actuator endpoint {@code kay}: it inspects a running actor system, resolves panics and takes snapshots. The
 * endpoint has typed operations with descriptors as results; its extensions map HTTP and JMX to them.
 *
 * <p>The manual describes the routes and their formats. These are the details and the rare cases.
 *
 * <h2>Diagnoses</h2>
 *
 * <p>An instance is stuck if its own panic, {@code keepOrder}, or a panic of its type or domain pauses it, or if a slow
 * handler keeps its worker busy. It is delayed if its birth or a message is late, a message is parked, a task fails, or
 * a hold is overdue. Each failed retry is a new panic, so for an instance that {@code keepOrder} holds, the time is
 * that of the last attempt.
 *
 * <p>The parts are {@code waiting}, {@code parked}, {@code answers}, {@code holds}, {@code tasks}, {@code alarms},
 * {@code timers} and {@code deadLetters}. A part is unknown if its domain has not answered, a slow handler runs, or its
 * partition has more than 100,000 messages in an inbox or a million timers. A waiting message above 4 KiB is listed
 * without its content, and one that was sent with a birth counts once, although its inbox counts two. An answer handle
 * in the state counts as owed, although it may have been answered. Dead letters come from the last five of each message
 * class, and timers from the instance's own partition. A diagnosis overtakes queued messages, and starts the sampling.
 *
 * <p>Each part of a diagnosis lists up to 20 entries, and says under {@code unknown} why it could not be read to its
 * end. The age of a waiting message is an upper bound, and begins anew when its domain starts or moves.
 *
 * <h2>Sampled views</h2>
 *
 * <p>The first request for {@code flow}, {@code handlers}, {@code dead-letters}, {@code hot} or {@code rates} starts
 * sampling, so its answer has no figures yet. Sampling takes some CPU, and can miss a rare message in heavy traffic.
 * {@code Sampler} explains the fields.
 *
 * <h2>Hot, backlogged and large instances</h2>
 *
 * <p><b>Hot</b> counts the messages and questions of the last ten seconds, but no broadcasts, births or alarms. Each
 * second, a partition counts its first 1,024 calls, and then a random part. A sketch keeps 256 instances of a type and
 * domain, and misses at most 1/128 of the calls there for any one. The {@code error} is what it may have missed, plus
 * three standard deviations of the sample; 0 means exact.
 *
 * <p><b>Backlogged</b> counts waiting messages and questions, but no parked ones, and no broadcasts that are still in
 * an inbox. Behind a paused instance it counts all, and of an inbox the first 20,000. The rest, and a partition that
 * does not answer in two seconds, is {@code notCounted}; there a message that was sent with a birth counts as two. Up
 * to {@code error} more may wait for an instance.
 *
 * <p><b>Large</b> counts the bytes of the row, lists, maps and texts, but no masked or hidden fields, indexes or kept
 * answers. Its scan takes 3 % of a worker.
 *
 * <p>A {@code share} refers to the type's {@code total} in all domains that have answered. An instance has a
 * {@code status} only if it is {@code PAUSED} or {@code DEAD}. A backlogged one has the age of its oldest message as
 * {@code oldestMillis}, and a large one its largest {@code field}. Equal requests within a second get one result,
 * unless they say {@code shared=false}.
 *
 * <h2>Queries and columns</h2>
 *
 * <p>{@code explain=true} runs a query once more. Sums of whole numbers and decimals are exact, with any number of
 * digits, but JavaScript's {@code JSON.parse} and older versions of {@code jq} round them to 17. If one machine masks a
 * field, no query over all domains can filter by it.
 *
 * <p>A column shows one field of all instances, with one byte for each slot, the third number of an id. The answer
 * consists of the header's length as four big-endian bytes, the header as JSON, and the bytes of each domain in the
 * header's order.
 *
 * <pre>
 * {"type":"Car", "field":"speed", "from":0.0, "to":31.0, "slots":1000192, "sweepMillis":6.1,
 *  "values":{"unset":0, "min":3.47, "p50":8.33, "p99":30.56, "max":30.56}, "unanswered":[],
 *  "domains":[{"domain":0, "offset":0, "slots":1000192, "instances":1000000, "runs":[[0, 1000192]]}]}
 * </pre>
 *
 * <p>Each of {@code runs} is a first slot and a number of bytes, as empty blocks of 256 slots are left out. The byte 0
 * means no instance. Without a field, an instance is 1, or 2 if it matches {@code where}. A boolean is 1 for false and
 * 2 for true, and an enum is its ordinal + 1, at most 255. A number is {@code 1 + round(254 * (value - from) / (to -
 * from))}, within 1 to 255. NaN and an unset alarm are 1. Viewers share a column, unless they pass {@code
 * shared=false}.
 *
 * <p>An absent boolean or enum has the byte after that of its last value. An absent number or time has the byte 1, and
 * counts as {@code unset}.
 *
 * <p>In a stream, a column's events are named {@code picture}. Each has the header, and as {@code chunks} the changed
 * parts, each an {@code offset} with up to 4,096 {@code bytes} in Base64. The first has all chunks, and so has one with
 * another number of {@code slots}.
 *
 * <p>In a column, times count seconds since 1970, and durations seconds. Without {@code from} and {@code to}, the range
 * is that of the values in the picture before, so the first picture reads all instances twice. {@code trim=true} leaves
 * out values that are further from the middle 98 % than 50 times its width. To compress columns, add
 * {@code application/octet-stream} to {@code server.compression.mime-types}.
 *
 * <p>In the header, {@code values} describes the finite values, whatever the range, and {@code unset} counts NaN and
 * alarms that are not set. The quantiles are values of instances. Each domain gives 1,000, and beyond 10,000 instances
 * takes them from a random sample of that size. In 19 of 20 cases, its median lies between the 49th and the 51st
 * percentile.
 *
 * <p>{@code sweepMillis} is the time that workers have spent on the picture. A shared picture is up to a second old, or
 * up to five if all columns together would otherwise take more than 2.5 % of one worker. A slow reader of a stream
 * misses pictures, so nothing piles up.
 *
 * <h2>Exports</h2>
 *
 * <p>A page of rows is read when the client has taken the last, and may take {@code seconds}, by default 60. An
 * {@code order} takes a pass over all instances for each page. Values are never cut, and an alarm that is not set is
 * empty or null. JSON Lines changes no text.
 *
 * <p>In CSV, each text has quotes. It gets an apostrophe before it if it begins with {@code =}, {@code +}, {@code -} or
 * {@code @}, also after blanks, or with a tab, a line break or an apostrophe. A spreadsheet that splits at
 * another separator ignores the quotes. So those four signs and the apostrophe also get one inside a text: after a
 * semicolon, a tab or a line break, and with {@code decimal=comma} after a comma. To read the original, drop one
 * apostrophe at each of these places.
 *
 * <p>With {@code excel=true}, a number of more than 15 digits gets an apostrophe too, and so does a text of digits that
 * has as many or begins with 0. With {@code raw=true}, a row whose text has an apostrophe of its own at such a place
 * has its id without quotes. That tells an import to keep the apostrophe.
 *
 * <h2>Imports and corrections</h2>
 *
 * <p>A browser may not import from another origin, even if CORS allows it. With {@code Accept: text/event-stream}, the
 * answer has the events {@code progress}, and then {@code result} or {@code problem}. Once the file has arrived, the
 * import continues without its client. Problems quote the file, whatever {@code show-values} says.
 *
 * <h2>Repairs</h2>
 *
 * <p>The answer to a repair counts the failures that were retried or dropped ({@code done}), those that
 * {@code failedAgain}, those that the action did not suit or had no time for ({@code refused}), those resolved earlier
 * ({@code gone}), and those that have this cause now ({@code remaining}). While it is {@code pending}, more may fail
 * again.
 *
 * <p>The repair of a group takes no more failures than {@code seen} counts, and none that began later. A parked message
 * that kay was retrying during the listing can take the place of a listed one. A refusal has no stack trace, so all
 * refusals of one message class are one group. If a domain refuses or is silent, the status is 503, and
 * {@code unanswered} names it.
 *
 * <p>At the endpoint {@code kayevents}, a failure is {@code stuck} unless kay will give up on it by itself, as on a
 * task with attempts left. Its {@code reason} passes the {@code SanitizingFunction}s under a key such as
 * {@code mail.failure.exceptionMessage}. Status 200 means that a repair is committed, and the {@code count} of
 * {@code skip-all} says how many waited just before. The repair of a group leaves out what began to fail later, by the
 * pods' clocks, and answers 409 if it finds more than was seen. A task that fails its last attempt is given up, and not
 * counted in {@code failedAgain}. Of the messages from transactions, only the 20 listed rows are grouped.
 *
 * <h2>The progress of a snapshot</h2>
 *
 * <table class="striped">
 * <caption>The phases of a snapshot</caption>
 * <tr><th>phase</th> <th>what happens</th></tr>
 * <tr><td>{@code WAITING}</td> <td>The snapshot of another domain of this process comes first.</td></tr>
 * <tr><td>{@code WRITING}</td> <td>What has changed is written to files.</td></tr>
 * <tr><td>{@code UPLOADING}</td> <td>The files are sent to the database, if there is one.</td></tr>
 * <tr><td>{@code REMOVING}</td> <td>What the snapshot has replaced is deleted. A new owner of a domain may finish this
 *     while {@code underWay} is false.</td></tr>
 * </table>
 *
 * <p>The bytes are those of the phase, and {@code totalBytes} is 0 until it is known. A {@code hurried} snapshot goes
 * as fast as it can, and may delay calls.
 *
 * <h2>Answers of other machines</h2>
 *
 * <p>A pod answers others only if it exposes the endpoint over HTTP. Both pods must allow a change or the showing of
 * values, and the {@code SanitizingFunction}s of the pod with the instance apply.
 *
 * <p>The routes {@code cluster} and {@code panics} wait 2 s for other machines, and the others 2 s longer than on one
 * machine. The answer of a domain has at most 64 MiB, and its oldest {@code limit} panics with their {@code total}. Use
 * a {@code next} cursor below {@code cluster/domains/} and the number of the domain that gave it. Each domain lists its
 * last 100 dead letters since it started on its machine, without keys and values.
 *
 * <h2>The inspector</h2>
 *
 * <p><b>Keyboard.</b> Tab reaches every control, and {@code /} jumps to the condition. In the picture, the arrows move
 * a cursor whose slot and value are read aloud; with Shift they move it by 20. Enter opens the instance, {@code +} and
 * {@code -} zoom, and {@code 0} shows all. Population, distribution and flow also come as tables. The theme follows the
 * system until the viewer chooses one. With {@code prefers-reduced-motion}, all but an open instance changes at most
 * every five seconds.
 *
 * <p><b>Searching.</b> <i>Find</i> without a condition lists all instances. <i>Columns</i> chooses the fields, also for
 * exports, and <i>CSV for Excel</i> has the decimal sign of the browser's locale. A click on a bar of the distribution
 * finds its instances. <i>Groups</i> has the 100 groups with the most instances. In a cluster, <i>show</i> in the
 * header narrows the page to one domain.
 *
 * <p><b>Keys</b> are taken as they are typed, and one with blanks around it is shown in quotes. A text that looks like
 * an id opens the instance with that key if there is one, and else the one with that id.
 *
 * <p><b>A confirmation</b> closes when the address changes, as by the browser's Back. A link to a failure that is gone
 * says so, and shows no other in its place.
 *
 * <p><b>An open instance</b> stays open when its domain moves to another machine. If it dies and is born anew
 * elsewhere, <i>follow</i> finds it again, by its key or by a field whose value only it has. Its log says where
 * messages may be missing. Over HTTP/1.1, each visible page with an open instance holds one of a browser's six
 * connections.
 *
 * <p><b>Values.</b> An id reads as the key of its instance, unless there is none, the key is masked or the instance has
 * died. {@code Id.none()} reads <i>none</i>, where the endpoint and exports write {@code 0.0.0.0}. A {@code KeyAddress}
 * reads as its key, without a link. A decimal or a {@code long} has all its digits, and a list or map shows its first
 * 100 entries. Times are in the zone that the header states. In messages and evidence, the page recognises ids and
 * times by their form, so a text of such a form reads like one, and the decimal {@code 2.0} reads {@code 2}. A rounded
 * sum or mean is marked, and has all its digits as a tooltip.
 *
 * <p><b>The picture.</b> <i>across</i> sorts the instances by a field, and with <i>up</i> they are placed at two
 * fields, where they may cover each other. Up to 200 matches get a ring, and a ranking draws up to 100 instances as
 * dots. Picture and histogram know a value to one part in 254 of their range. The range lags by one picture and leaves
 * out outliers; an end of the scale is marked if outliers lie beyond it. Beyond 10,000 instances, the percentiles come
 * from a sample. Where instances outnumber the screen's pixels, colours are averaged until the viewer zooms. Colour,
 * place and matches are read one after the other, so they can disagree for an instance that changes quickly. The
 * browser needs about 15 bytes for each instance.
 *
 * <p><b>Cost.</b> The overview, a type, flow, handlers and dead letters need sampling, which ends a minute after the
 * last look. A picture is renewed every 1 to 16 seconds, and a costly one less often. Tables of instances, groups and
 * due times are renewed every 2 seconds, and from 20,000 instances on every 16; <i>Find</i> renews them at once. Beyond
 * 100,000 instances, the list of large ones waits for a click. <i>Pause page</i> stops all requests.
 *
 * <p><b>Security.</b> The page sends Spring Security's CSRF token, also with {@code csrf.spa()}, and works behind a
 * proxy's prefix. Its Content Security Policy allows no other host, no inline script or style, and no markup from
 * strings. No other page may embed it, unless {@code management.endpoint.kayui.frame-ancestors} lists that origin.
 *
 * <h2>Statuses</h2>
 *
 * <table class="striped">
 * <caption>Why a request is refused</caption>
 * <tr><th>status</th> <th>cause</th></tr>
 * <tr><td>400</td> <td>A parameter is wrong or unknown, or an upload broke off.</td></tr>
 * <tr><td>403</td> <td>A field is masked, imports are off, or a role or a CSRF token is missing.</td></tr>
 * <tr><td>404</td> <td>The thing does not exist, or is already repaired.</td></tr>
 * <tr><td>405</td> <td>The access is not {@code unrestricted}.</td></tr>
 * <tr><td>409</td> <td>An action of {@code kayevents} does not apply, or a file does not fit an earlier
 * import.</td></tr>
 * <tr><td>413, 415</td> <td>An import is too large, or the body has the wrong media type.</td></tr>
 * <tr><td>422</td> <td>An import has problems. Its {@code outcome} says whether the other rows were imported.</td></tr>
 * <tr><td>503</td> <td>A domain or the database is away, a handler hangs, or too many streams or imports run.
 * {@code detail} says whether a change may still take effect.</td></tr>
 * </table>
 *
 * <h2>What the inspector counts</h2>
 *
 * <p>A call counts once, even if it creates its instance or its handler runs several times. A callee counts again when
 * its transaction begins again after a conflict. An inbox counts a waiting call that may create its instance as two
 * messages.
 */
@NullMarked
package io.kay.spring.boot.actuate.endpoint;

import org.jspecify.annotations.NullMarked;
