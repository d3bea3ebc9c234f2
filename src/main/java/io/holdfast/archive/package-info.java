/** The archive of {@code holdfast backup}: its files in a directory or in S3, and what writes and reads them. */
package io.holdfast.archive;

/*
 * For those who change this package. These notes stay out of the published Javadoc.
 *
 * The command "holdfast backup run" is a client, and the host does not know the format of an archive. Each round
 * makes one backup, by reading files that the host holds open (FileCopy, HostFiles).
 *
 * - What is new? LogCopy. It compares the indexes of entries, because each voter divides the log into different files.
 *   It reads the archive's last entry again, and so notices if the host's log has another history.
 * - When does a backup exist? When ArchiveWriter has stored its manifest, a Round. No file is replaced, so a store
 *   needs no locks or conditional writes.
 * - What if a snapshot takes long? ArchiveWriter makes backups of the log between its parts (SnapshotUploads).
 * - Which files does a backup need? RestorePoint, which combines the rounds since each partition's snapshot.
 * - What is deleted? ArchiveExpiry decides. A manifest records the decision, and only then are the files deleted.
 * - Which clock counts? The cluster's wall clock dates a backup, and BackupChoice finds the backup for a time. Expiry
 *   goes by uptimes, which ClusterClock compares.
 * - Who tries again? ArchiveRetries: each request for a reader, and the whole round for a writer.
 * - Who keeps the log until it is copied? Each voter, in its RetainedLog. BackupReports tells all hosts how much of the
 *   log each archive has.
 * - How is a backup restored? RestoreCommand downloads the files as a journal, exports that journal, and imports the
 *   export.
 */
