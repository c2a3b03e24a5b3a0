package io.kay.imports.read;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Which component each column of a file names, by its spelling and by the options, and which columns name none. */
final class Columns {

    /** No path of components is longer, and a longer name is not worth comparing. */
    private static final int NAME_CHARS = 300;

    private final ReadOptions options;
    private final Set<String> unused = new LinkedHashSet<>();

    Columns(ReadOptions options) {
        this.options = options;
    }

    /** Fails if an option renames a column to something that the birth lacks. */
    void requireTargets(RecordShape birth) {
        options.rename().forEach((column, component) -> {
            if (paths(birth, component).size() != 1
                    && (birth.given == null || paths(birth.given, component).isEmpty())) {
                throw new IllegalArgumentException("rename gives the column " + Shown.text(column) + " to "
                        + Shown.text(component) + ", which " + birth.type.getSimpleName()
                        + " does not have; use one of "
                        + String.join(", ", birth.components.stream().map(RecordShape.Component::name).toList()));
            }
        });
    }

    /** The columns that an option renames, and a header lacks. */
    List<String> renamedButAbsent(List<String> names) {
        return options.rename()
                .keySet()
                .stream()
                .filter(column -> names.stream().noneMatch(name -> Names.plain(name).equals(Names.plain(column))))
                .toList();
    }

    List<String> emptyWords() {
        return options.cells().emptyWords();
    }

    boolean ignores(RecordShape record, String name, List<String> names) {
        return mention(options.ignore(), record, name, names) != null;
    }

    boolean renames(RecordShape record, String name, List<String> names) {
        return mention(options.rename().keySet(), record, name, names) != null;
    }

    /** An option may spell a column differently, unless that spelling is another column's. */
    private static @Nullable String mention(Collection<String> mentioned, RecordShape record, String name,
            List<String> names) {
        for (String one : mentioned) {
            if (one.equals(record.prefix + name) || (name.length() <= NAME_CHARS
                    && Names.plain(one).equals(Names.plain(record.prefix + name)) && !names.contains(one))) {
                return one;
            }
        }
        return null;
    }

    /** The components that a column may name, each as the indexes that lead to it from the record. */
    List<List<Integer>> targets(RecordShape record, String name, List<String> names) {
        String mentioned = mention(options.rename().keySet(), record, name, names);
        String target = mentioned == null ? null : options.rename().get(mentioned);
        return paths(record,
                target != null && target.startsWith(record.prefix) ? target.substring(record.prefix.length()) : name);
    }

    private static List<List<Integer>> paths(RecordShape record, String name) {
        if (name.length() > NAME_CHARS) {
            return List.of();
        }
        List<List<Integer>> exact = paths(record, name, true);
        return exact.isEmpty() ? paths(record, Names.plain(name), false) : exact;
    }

    private static List<List<Integer>> paths(RecordShape record, String name, boolean exact) {
        List<List<Integer>> found = new ArrayList<>();
        for (int i = 0; i < record.components.size(); i++) {
            RecordShape.Component component = record.components.get(i);
            String own = exact ? component.name() : component.plain();
            String start = exact ? own + "." : own;
            RecordShape inner = RecordShape.inside(component.shape());
            if (name.equals(own)) {
                found.add(List.of(i));
            } else if (inner != null && !inner.encloses(record) && name.startsWith(start)) {
                for (List<Integer> rest : paths(inner, name.substring(start.length()), exact)) {
                    found.add(Stream.concat(Stream.of(i), rest.stream()).toList());
                }
            }
        }
        return found;
    }

    void addUnused(String name) {
        unused.add(unused.size() < Limits.UNUSED_NAMES || unused.contains(Shown.text(name)) ? Shown.text(name) : "…");
    }

    List<String> unused() {
        return List.copyOf(unused);
    }
}
