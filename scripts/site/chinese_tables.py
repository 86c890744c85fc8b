"""Translates the generated tables that Chinese pages include: the scorecard, and the measurements
of the Java library. The figures stay as they are."""
import re

CELLS = {
    "client": "客户端",
    "language": "语言",
    "broken": "有缺陷",
    "weak": "较弱",
    "no trouble": "无故障",
    "a broker is killed": "一个 Broker 宕机",
    "two are killed": "两个宕机",
    "a broker hangs": "Broker 无响应",
    "brokers are slow": "Broker 变慢",
    "a broker refuses messages": "Broker 拒收消息",
    "no send can succeed": "发送 必然失败",
    "a broker is reachable again": "Broker 恢复",
    "routes": "路由",
    "keys": "顺序消息",
    "not run": "未运行",
    "mode": "发送方式",
    "producer": "生产者",
    "sends": "发送次数",
    "failed": "失败",
    "messages a second": "每秒消息数",
    "change": "变化",
}
PHRASES = {
    r"(\d+) of (\d+) ": r"\1/\2 ",
    r"fails each of its first (\d+) sends": r"前 \1 次发送全部失败",
    "fail, but were confirmed": "已确认却报失败",
    r"fail\b": "失败",
    r"(−\d+) % throughput": r"吞吐量 \1%",
    "sends say ok, but are not stored": "报成功却未存储",
    "sends have several results": "有多个结果",
    "messages are copied without any trouble": "无故障却重复",
    "messages are stored twice": "重复存储",
    r"sends make more than (\d+) attempts": r"尝试超过 \1 次",
    "go astray": "发错队列",
    "sends use the old route": "使用旧路由",
    r"\bmove\b": "换了队列",
    "errors are unclear": "错误信息不明确",
    "(queues|brokers) are used, the fullest gets": "被使用，最多的占",
    "same first queue": "起始队列相同",
    "a new queue": "新队列",
    r"broker (\w)\b": r"Broker \1",
    r"(?:gets nothing in|unused for) (\d+) s": r"\1 秒未被使用",
    r"gets a message after ([\d.]+) s": r"\1 秒后才被使用",
    r"gives no answer within ([\d.]+) s": r"\1 秒内无应答",
    "the program ends": "程序退出",
    r"\basync\b": "异步",
    r"\bsync\b": "同步",
    r"slower than ([\d.]+) s": r"耗时超过 \1 秒",
    r" with (sendLatencyFaultEnable)": r"，开启 \1",
    " in Spring": "（Spring）",
    r"(\d+) threads?": r"\1 个线程",
    r"(\d+) in flight": r"\1 条在途",
}
ENGLISH = re.compile(r"\b[a-z]{2,}\b")


def translate_cell(cell, warn):
    if cell.startswith("["):  # the name of a client, with a link
        return cell.replace(", async]", "，异步]")
    cell = CELLS.get(cell, cell)
    for english, chinese in PHRASES.items():
        cell = re.sub(english, chinese, cell)
    if ENGLISH.search(cell):
        warn(
            f"A Chinese table has English words: '{cell}'. Add them to"
            " scripts/site/chinese_tables.py"
        )
    return cell


def translate(table, warn):
    rows = (line.strip("|").split("|") for line in table.splitlines())
    translated = ([translate_cell(cell.strip(), warn) for cell in row] for row in rows)
    return "".join(f"| {' | '.join(row)} |\n" for row in translated)
