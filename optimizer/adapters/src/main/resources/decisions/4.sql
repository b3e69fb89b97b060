-- What a decision was made from is no longer kept: its row and a backtest tell what one asks.
drop table decision_inputs;
