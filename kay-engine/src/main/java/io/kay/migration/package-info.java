/**
 * Code that brings stored instances up to date; see {@link io.kay.migration.Migration}.
 *
 * <h2>Parameters</h2>
 *
 * <table class="striped">
 * <caption>How to take a stored field</caption>
 * <tr><th>stored field</th> <th>parameter</th></tr>
 * <tr><td>an enum whose constants have gone</td> <td>{@code String}</td></tr>
 * <tr><td>a record or class</td> <td>any record with the same components</td></tr>
 * <tr><td>a class with a converter</td> <td>that class, or what it stored</td></tr>
 * <tr><td>absent in some instances, or only in a release that was skipped</td> <td>{@code @Nullable}, or with a
 *     {@code @Backfill}</td></tr>
 * <tr><td>{@code @Hidden}</td> <td>{@code @Hidden}, or a dry run and an error may show it</td></tr>
 * </table>
 *
 * <p>An argument is a copy on the heap, also of a large collection. If a migration changes it and does not store the
 * result, the build fails.
 *
 * <p>A field that the class still has keeps each value that kay can convert, and that its constructors accept. In the
 * other instances it starts as a new field does, but a collection starts empty. A rejected value that no
 * migration replaces refuses the start.
 *
 * <p>No collection loses an element unless the migration says so:
 *
 * <table class="striped">
 * <caption>How to change a collection</caption>
 * <tr><th>the migration is to</th> <th>write</th></tr>
 * <tr><td>change some elements</td> <td>no parameter, or one of the field's present type</td></tr>
 * <tr><td>fill it anew from its former type</td> <td>{@code this.tags.clear()} or an assignment, before any other use
 *     of the field</td></tr>
 * </table>
 *
 * <p>Without that beginning, a collection that is taken in a former type starts empty too. The start is then refused if
 * an element or key is missing afterwards.
 *
 * <h3>Several migrations in one start</h3>
 *
 * <p>After a skipped release, each migration gets what the earlier ones have made, or the start is refused:
 *
 * <table class="striped">
 * <caption>Two migrations of one field</caption>
 * <tr><th>an earlier migration</th> <th>and a later one</th> <th>result</th></tr>
 * <tr><td>changes a field</td> <td>takes it in its present type</td> <td>it gets the changed value</td></tr>
 * <tr><td>changes a field</td> <td>takes it in a former type, and always assigns or clears it first</td> <td>the same,
 *     if the value fits that type</td></tr>
 * <tr><td>changes a field</td> <td>takes it in a former type otherwise</td> <td>refused, as it may expect the stored
 *     value</td></tr>
 * <tr><td>reads a field that kay cannot convert</td> <td>converts it</td> <td>refused</td></tr>
 * </table>
 *
 * <p>Then start the skipped release first, or let the earlier migration take the value and return it in a record. Later
 * ones get its components as parameters. A result is not stored, so a field that the class still has must be assigned
 * too. A record also stands in for fields that you remove:
 *
 * {@snippet :
 * record Names(String first, String last) {}
 * private String display = "";
 * @Migration(1) Names split(String name) { return new Names(name.split(" ")[0], name.split(" ")[1]); }
 * @Migration(2) void join(String first, String last) { display = last + ", " + first; }
 * }
 *
 * <p>Online migrations of different types have no order. A dry run and a read-only start skip them. The types that they
 * call need the failure policy {@code undo}, and a cluster needs commits.
 *
 * <h2>Changing the list of migrations</h2>
 *
 * <p>The migrations of a class count from 1 without gaps. Each domain stores their numbers and names, also in backups
 * and exports.
 *
 * <table class="striped">
 * <caption>Changes of the list</caption>
 * <tr><th>change</th> <th>result</th></tr>
 * <tr><td>edit an applied one</td> <td>it does not run again</td></tr>
 * <tr><td>rename it</td> <td>refused without {@code @Formerly} on the method</td></tr>
 * <tr><td>renumber it, or insert one below it</td> <td>refused</td></tr>
 * <tr><td>delete the oldest</td> <td>allowed; a state on which it has not run is refused</td></tr>
 * <tr><td>delete the newest</td> <td>refused without
 *     {@code kay.snapshot.rerun-migrations=Customer.splitName:none}</td></tr>
 * <tr><td>delete an unfinished online one</td> <td>refused without
 *     {@code kay.snapshot.discard-fields=Customer.splitName}</td></tr>
 * <tr><td>add one after an unfinished online one</td> <td>refused, unless it is online too</td></tr>
 * <tr><td>go back past one</td> <td>refused without {@code kay.snapshot.discard-fields=Customer.splitName}</td></tr>
 * <tr><td>go back past one, and then change the class without bringing it back</td> <td>refused if an instance has
 *     changed meanwhile, unless one of those two settings names it again</td></tr>
 * <tr><td>bring back a dropped field without the migration that computed it</td> <td>refused; start a version with the
 *     method first</td></tr>
 * </table>
 *
 * <p>When a method returns after a version without it, each domain decides:
 *
 * <table class="striped">
 * <caption>A migration that returns</caption>
 * <tr><th>the migration</th> <th>the start</th></tr>
 * <tr><td>only fills fields that were dropped meanwhile</td> <td>runs it again on all instances, with a
 *     warning</td></tr>
 * <tr><td>has lost nothing, and no instance of its type was created, changed or removed</td> <td>leaves it done; an
 *     unfinished online one goes on</td></tr>
 * <tr><td>has lost nothing, and the last version had a later one</td> <td>leaves it done</td></tr>
 * <tr><td>any other, such as one that changes a field in place or calls other instances</td> <td>is refused, and asks
 *     you to choose</td></tr>
 * </table>
 *
 * <p>kay cannot tell an older version from a newer one that has deleted the method. If no choice fits, take
 * {@code none} and repair the values by a new migration, or restore the copy. {@code rest} is not offered if a field
 * that the migration sets was dropped, if it takes a field in a former type, if Fir ran the older version, or if the
 * list of the migrated ids would exceed 256 KB for a domain, which takes many deaths.
 */
@NullMarked
package io.kay.migration;

import org.jspecify.annotations.NullMarked;
