package org.corelink.cluster.search;

import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.Column;
import org.corelink.cluster.Row;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.cluster.fit.RoomSearch;
import org.corelink.node.NodeState;
import org.corelink.node.usage.ServedModel;

/** A condition about models that a GPU serves, or could serve. It has no column. */
sealed interface ModelCriterion extends Criterion {
    /** For a person. */
    default String inWords() {
        return toString();
    }

    /** A server on the GPU, or on a node without GPUs, serves a model whose name contains the text. */
    record Serves(String text) implements ModelCriterion {
        static final String NAME = "serves";

        @Override
        public boolean matches(Row row, SearchContext context) {
            NodeState state = row.node().state();
            return (row.gpu() == null
                            ? ServedModel.of(state).stream()
                            : ServedModel.on(state, row.gpu().index()))
                    .anyMatch(model -> TextCase.contain(model.name(), text));
        }

        @Override
        public Set<Column> deciding() {
            return Set.of(Column.USER);
        }

        @Override
        public String toString() {
            return NAME + ":" + TextCase.asValue(text);
        }
    }

    /** The GPU is one of those that have room for a model now. Only on request may it be in use. */
    record Fits(String model, ModelSize size, boolean includeShared) implements ModelCriterion {
        static final String NAME = "fits";
        static final String SHARED_NAME = "fits-shared";

        /** Empty if the name has no size. */
        static Optional<Fits> of(String model) {
            return ModelName.estimate(model).stream().findFirst().map(size -> new Fits(model, size, false));
        }

        @Override
        public boolean matches(Row row, SearchContext context) {
            return row.gpu() != null
                    && RoomSearch.on(row.node(), size.mib(), includeShared, null)
                            .filter(room -> room.from() == null
                                    && room.gpus().contains(row.gpu().index()))
                            .isPresent();
        }

        @Override
        public Set<Column> deciding() {
            return Set.of(Column.FREE, Column.MEMORY);
        }

        /** {@code "room for 70b (about 133 GB, assuming 16 bits and 8k tokens)"}. */
        @Override
        public String inWords() {
            return (includeShared ? "free or shared room for " : "room for ") + model + " (about "
                    + size.describeTotal() + ", assuming "
                    + size.weights().describeBits() + " bits and "
                    + size.context().tokens() / 1_024 + "k tokens)";
        }

        @Override
        public String toString() {
            return (includeShared ? SHARED_NAME : NAME) + ":" + TextCase.asValue(model);
        }
    }

    /** Programs for this version of CUDA run on the GPU. */
    record Cuda(Operator operator, CudaVersion version) implements ModelCriterion {
        static final String NAME = "cuda";

        @Override
        public boolean matches(Row row, SearchContext context) {
            CudaVersion newest = row.gpu() == null ? null : CudaVersion.of(row.gpu());
            if (newest == null) {
                return false;
            }
            int order = newest.compareTo(version);
            return switch (operator) {
                case GREATER -> order > 0;
                case LESS -> order < 0;
                case LESS_EQUAL -> order <= 0;
                default -> order >= 0;
            };
        }

        @Override
        public Set<Column> deciding() {
            return Set.of(Column.STATE);
        }

        @Override
        public String toString() {
            return NAME + operator.sign() + version;
        }
    }
}
