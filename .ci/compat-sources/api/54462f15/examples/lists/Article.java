package lists;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.index.*;
import java.time.Instant;
import java.util.*;

@ActorType
public class Article {
    @Key private String slug;
    @OrderedIndex private Instant published = Instant.EPOCH;
    @OrderedIndex(by = "published") private KeyAddress<Author> author = new KeyAddress<>(Author.class, "");
    @Index private Set<String> tags;

    public void publish(String login, Instant time, List<String> about) {
        author = new KeyAddress<>(Author.class, login);
        published = time;
        tags.addAll(about);
    }
}
