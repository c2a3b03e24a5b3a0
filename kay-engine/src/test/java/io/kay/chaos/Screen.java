package io.kay.chaos;

import io.kay.Message;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.InBrowser;

/** Lives in pages. */
@ActorTrait
@InBrowser
interface Screen {

    record Shown(long digest) implements Message<Screen> {}
}
