"""Translates the generated table of docs/clients.md for the Chinese page. The figures stay as they are."""
import re

CELLS = {
    "client": "客户端", "language": "语言", "broken": "有缺陷", "weak": "较弱", "no trouble": "无故障", "a broker is killed": "一个 Broker 宕机",
    "two are killed": "两个宕机", "a broker hangs": "Broker 无响应", "brokers are slow": "Broker 变慢", "a broker refuses messages": "Broker 拒收消息",
    "no send can succeed": "发送必然失败", "a broker returns": "Broker 恢复", "routes": "路由", "keys": "顺序消息",
}
PHRASES = {
    r"(\d+) of (\d+) ": r"\1/\2 ",
    r"the program gives no answer within ([\d.]+) s": r"程序 \1 秒内无应答",
    r"the program fails each of its first (\d+) sends": r"前 \1 次发送全部失败",
    r"the program [^*†]*[^*† ]": "程序异常",
    "fail, but were confirmed": "已确认却报失败",
    "fail": "失败",
    r"(−\d+ %) throughput": r"吞吐量 \1",
    "sends say ok, but are not stored": "报成功却未存储",
    "sends have several results": "有多个结果",
    "messages are copied without any trouble": "无故障却重复",
    "messages are stored twice": "重复存储",
    r"sends make more than (\d+) attempts": r"尝试超过 \1 次",
    "sends go to a queue that no route offers": "发往路由之外的队列",
    "sends use the old route": "使用旧路由",
    "messages leave their key's queue": "换了队列",
    "errors are unclear": "错误信息不明确",
    "queues are used": "队列被使用",
    "brokers are used": "Broker 被使用",
    ", the fullest gets": "，最多的占",
    r"new processes start at (\d+) queues?": r"个新进程从 \1 个队列开始",
    "a new queue": "新队列",
    r"broker (\w)": r"Broker \1",
    r"gets nothing in (\d+) s": r"\1 秒内没有消息",
    r"gets a message after ([\d.]+) s": r"\1 秒后才有消息",
}
ENGLISH = re.compile(r"\b[a-z]{2,}\b")


def translate_cell(cell, warn):
    cell = CELLS.get(cell, cell)
    for english, chinese in PHRASES.items():
        cell = re.sub(english, chinese, cell)
    if ENGLISH.search(cell):
        warn(f"The Chinese scorecard has English words: '{cell}'. Add them to tools/site/scorecard_zh.py")
    return cell


def translate(table, warn):
    lines = []
    for line in table.splitlines():
        client, *cells = (cell.strip() for cell in line.strip("|").split("|"))
        client = CELLS.get(client, client.replace(", async]", "，异步]"))
        lines.append(f"| {' | '.join([client, *(translate_cell(cell, warn) for cell in cells)])} |\n")
    return "".join(lines)
