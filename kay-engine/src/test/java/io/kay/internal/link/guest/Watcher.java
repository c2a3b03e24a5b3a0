package io.kay.internal.link.guest;

import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.InBrowser;

/** Lives in pages and is told what happens on a {@link Board}. */
@ActorTrait
@InBrowser
interface Watcher {

    record Posted(int total) implements Message<Watcher> {}

    record Seen() implements Question<Watcher, Integer> {}
}
