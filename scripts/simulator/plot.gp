# Traffic by broker, failures and the 99th percentile over time, a column for each client. plot.py sets the variables:
# csv, out, scenario, about, clients, their titles, brokers; from_s and to_s of the fault; the end and the step of each vertical axis.
set datafile separator ","
n = words(clients)
set terminal svg size 430 * n, 580 font "Helvetica,14" background "white"
set output out

# Columns of `sidestep simulate --timeline`
of(client, value) = stringcolumn(1) eq scenario && stringcolumn(4) eq client ? value : NaN

colours = "#d1495b #00798c #edae49 #66a182 #2e4057 #8d96a3"
set border 3 lc rgb "#999999"
set tics nomirror out scale 0.5 textcolor rgb "#555555"
set xtics 10
set grid ytics lt 1 lc rgb "#e4e4e4"
set key off
set object 1 rectangle from first from_s, graph 0 to first to_s, graph 1 fc rgb "#f6e9e9" fs solid noborder behind

set multiplot layout 3, n title about font ",16" margins char 7, char 2, char 3, char 5 spacing char 7, char 3.5
do for [row = 1:3] {
  do for [i = 1:n] {
    client = word(clients, i)
    set yrange [0:row == 1 ? traffic_top : row == 2 ? failed_top : p99_top]
    step = row == 1 ? traffic_step : row == 2 ? failed_step : p99_step
    set ytics 0, step
    set xlabel (row == 3 ? "seconds" : "") offset 0, 0.6
    set label 1 (row == 1 ? "messages/s to each broker" : row == 2 ? "failed messages/s" : "p99 of the sends, in ms") at graph 0, 1.12 tc rgb "#333333"
    if (row == 1) {
      set label 2 word(titles, i) at graph 0.5, 1.45 center font "Helvetica:Bold,17"
      do for [b = 1:brokers] { set label 10 + b word("a b c d e f", b) at graph 0.80 + 0.06 * b, 1.12 tc rgb word(colours, b) font ",16" }
      plot for [b = 1:brokers] csv every ::1 using 5:(of(client, column(10 + b))) with lines lw 2.5 lc rgb word(colours, b)
      unset label
    } else {
      plot csv every ::1 using 5:(of(client, column(row == 2 ? 7 : 10))) with lines lw 2.5 lc rgb "#444444"
      unset label
    }
  }
}
unset multiplot
