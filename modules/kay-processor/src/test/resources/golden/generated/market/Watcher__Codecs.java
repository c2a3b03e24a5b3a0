package market;

import io.kay.Id;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import java.lang.IndexOutOfBoundsException;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Watcher} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
public final class Watcher__Codecs {
    private Watcher__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Watcher$Posted", role = CompiledAgainst.Role.VALUE, parts = {
                "String who",
                "int lines"}, declarations = {
                "Watcher.Posted is Message<Watcher>"})})
    public static final class Posted__Codec extends MessageCodec<Watcher.Posted> {
        /**
         * Has no state: one serves all.
         */
        public static final Posted__Codec INSTANCE = new Posted__Codec();

        private Posted__Codec() {
            super(Watcher.Posted.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(who text, lines int)");
        }

        @Override
        public Watcher.Posted read(Block block, int offset) {
            block.seek(offset);
            return new Watcher.Posted(block.nextString(), block.nextInt());
        }

        @Override
        public int bound(Watcher.Posted message) {
            int bound = 4;
            bound = Block.boundSum(bound, Block.stringBound(present(message.who(), "Posted.who")));
            return bound;
        }

        @Override
        public int write(Watcher.Posted message, Block block, int offset) {
            block.seek(offset);
            block.putString(present(message.who(), "Posted.who"));
            block.putInt(message.lines());
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            at = BlockCheck.text(block, at, end, "Posted.who");
            at = BlockCheck.bytes(at, end, 4, "Posted.lines");
            return at;
        }

        @Override
        public BrowserCodec browser() {
            return Watcher_Posted__BrowserCodec.INSTANCE;
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Watcher$Before", role = CompiledAgainst.Role.VALUE, declarations = {
                "Watcher.Before is Question<Watcher, Id<Stall>>"})})
    public static final class Before__Codec extends QuestionCodec<Watcher.Before, Id<Stall>> {
        /**
         * Has no state: one serves all.
         */
        public static final Before__Codec INSTANCE = new Before__Codec();

        private Before__Codec() {
            super(Watcher.Before.class, false, 0, "()", 8, "id");
        }

        @Override
        public Watcher.Before read(Block block, int offset) {
            return new Watcher.Before();
        }

        @Override
        public int write(Watcher.Before message, Block block, int offset) {
            return offset;
        }

        @Override
        public BrowserCodec browser() {
            return Watcher_Before__BrowserCodec.INSTANCE;
        }

        @Override
        public int writeAnswer(Id<Stall> answer, Block block, int offset) {
            block.putLong(offset, present(answer, "The answer to Watcher.Before").bits());
            return offset + 8;
        }

        @Override
        public Id<Stall> readAnswer(Block block, int offset) {
            return new Id<>(block.getLong(offset));
        }
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Watcher$Queue", role = CompiledAgainst.Role.VALUE, parts = {
                "List<String> names",
                "Id<Stall> stall",
                "int waiting"}, declarations = {
                "@Latest(by=stall) Watcher.Queue",
                "Watcher.Queue is Message<Watcher>"})})
    public static final class Queue__Codec extends MessageCodec<Watcher.Queue> {
        /**
         * Has no state: one serves all.
         */
        public static final Queue__Codec INSTANCE = new Queue__Codec();

        private Queue__Codec() {
            super(Watcher.Queue.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(names [text], stall id, waiting int)");
        }

        @Override
        public Watcher.Queue read(Block block, int offset) {
            block.seek(offset);
            int namesSize = block.nextInt();
            List<String> names = new ArrayList<>(namesSize);
            for (int i = 0; i < namesSize; i++) {
                names.add(block.nextString());
            }
            Id<Stall> stall = new Id<>(block.nextLong());
            int waiting = block.nextInt();
            return new Watcher.Queue(Collections.unmodifiableList(names), stall, waiting);
        }

        @Override
        public int bound(Watcher.Queue message) {
            int bound = 16;
            List<String> names = present(message.names(), "Queue.names");
            for (String namesElement : names) {
                bound = Block.boundSum(bound, Block.stringBound(present(namesElement, "Queue.names[]")));
            }
            return bound;
        }

        @Override
        public int write(Watcher.Queue message, Block block, int offset) {
            try {
                block.seek(offset);
                List<String> names = present(message.names(), "Queue.names");
                int namesAt = block.cursor();
                int namesCount = 0;
                block.putInt(0);
                for (String namesElement : names) {
                    block.putString(present(namesElement, "Queue.names[]"));
                    namesCount++;
                }
                block.putInt(namesAt, namesCount);
                block.putLong(present(message.stall(), "Queue.stall").bits());
                block.putInt(message.waiting());
            } catch (IndexOutOfBoundsException e) {
                throw explained(e, block, "Queue");
            }
            return block.cursor();
        }

        @Override
        public int check(Block block, int at, int end) {
            int namesLeft = BlockCheck.count(block, at, end, 4, "Queue.names");
            at += 4;
            while (namesLeft-- > 0) {
                at = BlockCheck.text(block, at, end, "Queue.names[]");
            }
            at = BlockCheck.bytes(at, end, 12, "Queue.stall");
            return at;
        }

        @Override
        public boolean runsUserCode() {
            return true;
        }

        @Override
        public BrowserCodec browser() {
            return Watcher_Queue__BrowserCodec.INSTANCE;
        }
    }
}
