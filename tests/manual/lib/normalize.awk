# Replaces everything that varies between runs or with the contracts' code by …: hashes, heights, gas and
# long messages.
function show(line) { if (line != last || line !~ /…$/) print line; last = line }
function show_table(table) { show(table ~ /txhash|gas limit/ ? "…" : table) }
/^{$/ { message = $0; lines = 1; next }
message != "" {
    message = message "\n" $0; lines++
    if (/^}$/) { show(lines > 3 ? "…" : message); message = "" }
    next
}
/^┌/ { table = $0; next }
/^└/ { show_table(table "\n" $0); table = ""; next }
table != "" { table = table "\n" $0; next }
{ sub(/^sent [0-9A-F]+$/, "sent …"); sub(/block is [0-9,]+$/, "block is …") }
{ sub(/after block [0-9]+/, "after block …"); sub(/with gas [0-9]+$/, "with gas …") }
{ sub(/finished in [0-9.]+s$/, "finished in …") }
length > 150 { sub(/{.*}/, "{…}") }
{ show($0) }
END { if (message table != "") print message table }
