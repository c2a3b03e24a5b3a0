package io.kay.lists;

import java.util.List;
import java.util.Set;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.placement.ShardKey;

@ActorType
public class Post {

    public record Code(@ShardKey int blog, int number) {}

    public enum Mood { SAD, GLAD }

    @Key private Code code;
    @OrderedIndex private String title = "";
    @OrderedIndex private int day;
    @OrderedIndex(by = "day") private KeyAddress<Writer> author = new KeyAddress<>(Writer.class, 0);
    @Index private Set<String> tags;
    @Index private List<Mood> moods;
    @Index private List<KeyAddress<Writer>> readers;
    private List<Id<Writer>> fans;
    private Id<Writer> editor = Id.none();
    @SuppressWarnings("kay") private KeyAddress<Post> previous; // may stay unset

    public void write() {
        title = "The same long beginning " + code.number;
        day = code.number / 2;
        author = new KeyAddress<>(Writer.class, code.number % 3);
        tags.addAll(List.of("all", "tag " + code.number % 500));
        previous = new KeyAddress<>(Post.class, code(code.number - 1));
    }

    static Code code(int number) {
        return new Code(number % 10, number);
    }

    public void review(Id<Writer> by, List<Integer> read) {
        editor = by;
        fans.add(by);
        read.forEach(number -> readers.add(new KeyAddress<>(Writer.class, number)));
        moods.addAll(List.of(Mood.GLAD, Mood.GLAD));
        tags = Set.of("reviewed");
    }
}
