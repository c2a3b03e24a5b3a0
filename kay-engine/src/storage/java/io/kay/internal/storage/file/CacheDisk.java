package io.kay.internal.storage.file;

import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** The file system for copies that nobody trusts after a crash, so that nothing is flushed. */
public final class CacheDisk extends Disk {

    public static final Disk UNFLUSHED = new CacheDisk();

    private CacheDisk() {}

    @Override
    public void force(FileChannel file) {}

    @Override
    public void forceData(FileChannel file) {}

    @Override
    public void syncDirectory(Path directory) {}
}
