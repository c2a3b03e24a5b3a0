package io.kay.internal.processor.check.code;

import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.Check;

/** A check that visits the trees of a top-level class. */
abstract class CodeScanner extends TreePathScanner<@Nullable Void, @Nullable Void> implements Check<TreePath> {

    @Override
    public void check(TreePath type) {
        scan(type, null);
    }
}
