/** What was erased leaves all files: values with marks are stored, erased and searched for. */
package io.kay.erasure;
