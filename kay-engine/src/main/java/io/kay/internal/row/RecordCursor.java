package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

/** Iterates a growing list of records. */
public class RecordCursor<R> extends RowCursor<R> {

    private final ElementCodec<R> codec;

    public RecordCursor(RowRecordList<R> list) {
        super(list);
        this.codec = list.codec();
    }

    /** Generated code returns a constant, so that the JIT inlines the codec. */
    protected ElementCodec<R> codec() {
        return codec;
    }

    @Override
    final R element(MemorySegment tail, long at) {
        return codec().read(tail, at);
    }
}
