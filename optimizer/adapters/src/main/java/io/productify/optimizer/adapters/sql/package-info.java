/** The decision log in an SQLite file or a PostgreSQL database. */
@NullMarked
package io.productify.optimizer.adapters.sql;

import org.jspecify.annotations.NullMarked;
