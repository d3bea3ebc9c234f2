/** The archive of {@code holdfast backup}: its files in a directory or in S3, and what writes and reads them. */
package io.holdfast.archive;
