package io.kay.internal.turn;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;

/** A tracer for simulations, which have one thread. The text of a context is the path of its span from the request. */
final class Spans implements ContextPropagator {

    final List<Span> ended = new ArrayList<>();
    int open;

    private @Nullable TraceContext current;

    final class Span implements Scope {

        final String name;
        final String path;
        @Nullable Throwable failure;
        private Scope scope;

        Span(String parent, String name) {
            this.name = name;
            this.path = parent + " > " + name;
            this.scope = restore(new TraceContext(path, null));
            open++;
        }

        boolean isChildOf(Span parent) {
            return path.equals(parent.path + " > " + name);
        }

        @Override
        public boolean suspend() {
            scope.close(null);
            return true;
        }

        @Override
        public void resume() {
            scope = restore(new TraceContext(path, null));
        }

        @Override
        public void close(@Nullable Throwable thrown) {
            scope.close(null);
            failure = thrown;
            ended.add(this);
            open--;
        }
    }

    boolean isInHandler() {
        return current != null && current.text().contains(" > ");
    }

    void inRequest(Runnable request) {
        Scope scope = restore(new TraceContext("request", null));
        request.run();
        scope.close(null);
    }

    @Override
    public @Nullable TraceContext capture() {
        return current;
    }

    @Override
    public Scope restore(TraceContext context) {
        TraceContext before = current;
        current = context;
        return _ -> current = before;
    }

    @Override
    public Scope handle(TraceContext context, String actorType, Class<?> message) {
        return new Span(context.text(), actorType + " " + message.getSimpleName());
    }
}
