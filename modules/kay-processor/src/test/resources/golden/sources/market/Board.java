package market;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IdList;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Caller;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;

/** Pages in browsers post to it and watch it. */
@ActorType
@FromBrowser(authority = "ROLE_READER")
abstract class Board implements Actor<Board>, Listed {

    abstract IdList<Watcher> watchers();

    @Receive
    void watch(Watch watch) {
        watchers().add(watch.watcher());
    }

    @Receive
    void post(Post post, World world) {
        for (int i = 0; i < watchers().size(); i++) {
            world.send(watchers().get(i), new Watcher.Posted(post.who(), post.lines().size()));
        }
    }

    @Receive
    Optional<BigDecimal> goods(Goods goods) {
        return goods.price();
    }

    @FromBrowser
    record Goods(Map<String, Integer> stock, Optional<BigDecimal> price)
            implements
            Question<Board, Optional<BigDecimal>> {}

    @FromBrowser
    record Watch(Id<Watcher> watcher) implements Message<Board> {}

    @FromBrowser(authority = "ROLE_WRITER", serverIds = true)
    record Post(List<Line> lines, @Caller @MaxLength(40) String who, boolean urgent) implements Message<Board> {}

    record Line(String text, Id<Stall> about, Id<Watcher> by) {}
}
