package io.productify.optimizer.adapters.milp;

import com.google.ortools.linearsolver.MPConstraintProto;
import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import com.google.ortools.linearsolver.MPVariableProto;
import com.google.ortools.linearsolver.PartialVariableAssignment;
import java.util.ArrayList;
import java.util.List;

/**
 * Builder for a linear program that is to be minimised. The result is one message to the solver, so
 * that building it needs no native code and no native memory.
 */
final class Program {

  private final List<Variable> variables = new ArrayList<>();
  private final List<Row> rows = new ArrayList<>();
  private double fixedPrice;

  /** A variable with its bounds, its price, and its value in the starting plan if there is one. */
  static final class Variable {
    private final int index;
    private final MPVariableProto.Builder message;
    private double price;
    private double start;

    private Variable(int index, MPVariableProto.Builder message) {
      this.index = index;
      this.message = message;
    }

    /** Adds to the price of one unit. */
    Variable price(double perUnit) {
      price += perUnit;
      return this;
    }

    /** Sets the value in the starting plan. */
    void start(double value) {
      start = value;
    }

    double lowest() {
      return message.getLowerBound();
    }

    double highest() {
      return message.getUpperBound();
    }

    /** Returns the value in a solution. */
    double in(MPSolutionResponse solution) {
      return solution.getVariableValue(index);
    }
  }

  /** A constraint: a weighted sum of variables between two bounds. */
  static final class Row {
    private final MPConstraintProto.Builder message;

    private Row(MPConstraintProto.Builder message) {
      this.message = message;
    }

    /** Adds a variable. */
    Row plus(double coefficient, Variable variable) {
      message.addVarIndex(variable.index).addCoefficient(coefficient);
      return this;
    }
  }

  /** Adds a variable for whole numbers. */
  Variable whole(double lowest, double highest) {
    Variable variable = real(lowest, highest);
    variable.message.setIsInteger(true);
    return variable;
  }

  /** Adds a variable for any numbers. */
  Variable real(double lowest, double highest) {
    Variable variable =
        new Variable(
            variables.size(),
            MPVariableProto.newBuilder().setLowerBound(lowest).setUpperBound(highest));
    variables.add(variable);
    return variable;
  }

  /** Adds a constant to the objective. */
  void fixedPrice(double price) {
    fixedPrice += price;
  }

  /** Adds a row that must equal a number. */
  Row equal(double value) {
    return row(value, value);
  }

  /** Adds a row that must not fall below a number. */
  Row atLeast(double value) {
    return row(value, Double.POSITIVE_INFINITY);
  }

  /** Adds a row that must not exceed a number. */
  Row atMost(double value) {
    return row(Double.NEGATIVE_INFINITY, value);
  }

  private Row row(double lowest, double highest) {
    Row row = new Row(MPConstraintProto.newBuilder().setLowerBound(lowest).setUpperBound(highest));
    rows.add(row);
    return row;
  }

  /**
   * Returns the message.
   *
   * @param withStart whether to send the starting values; a solver needs all of them or none
   */
  MPModelProto message(boolean withStart) {
    MPModelProto.Builder model = MPModelProto.newBuilder().setObjectiveOffset(fixedPrice);
    PartialVariableAssignment.Builder start = PartialVariableAssignment.newBuilder();
    for (Variable variable : variables) {
      model.addVariable(variable.message.setObjectiveCoefficient(variable.price));
      start.addVarIndex(variable.index).addVarValue(variable.start);
    }
    rows.forEach(row -> model.addConstraint(row.message));
    if (withStart) {
      model.setSolutionHint(start);
    }
    return model.build();
  }
}
